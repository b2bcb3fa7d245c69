package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.TlsFiles;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The TLS options for a cluster that was not launched here, named as in redis-cli.
final class TlsOptions {

    @Option(names = "--tls", description = "Connects with TLS.")
    private boolean tls;

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "The CA certificate to trust (default: the JDK's trust store).")
    private Optional<Path> caCertificateFile = Optional.empty();

    @Option(names = "--cert", paramLabel = "FILE", description = "The client certificate.")
    private Optional<Path> certificateFile = Optional.empty();

    @Option(names = "--cert-key", paramLabel = "FILE", description = "The key of --cert.")
    private Optional<Path> keyFile = Optional.empty();

    @Option(names = "--insecure", description = "Does not verify the server's certificate.")
    private boolean insecure;

    /// Returns the TLS settings, or empty for plain TCP.
    Optional<TlsFiles> tlsFiles() {
        if (tls)
            return Optional.of(new TlsFiles(caCertificateFile, certificateFile, keyFile, insecure));
        if (insecure
                || caCertificateFile.isPresent()
                || certificateFile.isPresent()
                || keyFile.isPresent())
            throw CommandFailedException.usage(
                    "--cacert, --cert, --cert-key and --insecure need --tls.");
        return Optional.empty();
    }
}
