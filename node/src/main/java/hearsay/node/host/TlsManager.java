package hearsay.node.host;

import hearsay.node.config.ConfigException;
import hearsay.node.config.Settings;
import hearsay.node.config.TlsSettings;
import hearsay.node.disk.FileDisk;
import hearsay.node.net.TcpLinks;
import hearsay.node.net.Tls;
import hearsay.node.port.Log;
import hearsay.node.tls.TlsConfigException;
import hearsay.node.tls.TlsProfileLoader;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/// The TLS configuration of a process. No TLS class is loaded until a directive enables TLS.
/// Certificates are reloaded when CONFIG SET names them; if the new ones are unusable, the old ones
/// remain in use.
public final class TlsManager {

    private final Settings settings;
    private final Log log;
    private @Nullable Tls tls;

    TlsManager(Settings settings, Log log) {
        this.settings = settings;
        this.log = log;
        settings.onChange(TlsSettings.DIRECTIVES, _ -> reload());
    }

    /// Loads the certificates at startup, if TLS is configured.
    void begin() throws StartupException {
        if (!settings.tls().isEnabled() || loadCertificates()) return;
        throw new StartupException("Failed to configure TLS. Check logs for more info.");
    }

    private void reload() {
        if (!settings.tls().isEnabled() || loadCertificates()) return;
        throw ConfigException.rejected("Unable to update TLS configuration. Check server logs.");
    }

    /// Returns the TLS wrapper for client connections.
    TcpLinks.TransportLayer forClients() {
        if (tls == null) reload();
        return tls().serverLayer(() -> settings.tls().authClients());
    }

    /// Returns the wrapper for connections to a master or, from a Sentinel, to all nodes.
    public TcpLinks.TransportLayer forReplication() {
        return settings.tls().replication() ? tls().clientLayer() : TcpLinks.PLAIN;
    }

    /// Returns the wrapper for connections that migrate keys to other cluster nodes.
    TcpLinks.TransportLayer forMigrations() {
        return settings.tls().cluster() ? tls().clientLayer() : TcpLinks.PLAIN;
    }

    /// Returns the TLS context for the cluster bus, or null if the bus does not use TLS.
    @Nullable Tls forBus() {
        return settings.tls().cluster() ? tls() : null;
    }

    private Tls tls() {
        if (tls == null) throw new IllegalStateException("no certificates are loaded");
        return tls;
    }

    /// Loads the certificates and returns whether they are usable. If not, the reason is logged.
    private boolean loadCertificates() {
        try {
            var profile =
                    new TlsProfileLoader(new FileDisk(), InstantSource.system())
                            .read(settings.tls());
            profile.warnings().forEach(log::warning);
            var previousLibrary = tls == null ? "" : tls.libraryName();
            if (tls == null) tls = new Tls(profile);
            else tls.reload(profile);
            if (!tls.libraryName().equals(previousLibrary))
                log.notice("TLS library: " + tls.libraryName());
            return true;
        } catch (TlsConfigException error) {
            log.warning(error.getMessage());
            return false;
        }
    }
}
