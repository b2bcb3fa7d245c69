package hearsay.sentinel.member;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The contents of sentinel.conf: the configuration, and the state that must survive a restart.
///
/// @param myId 40 hex digits, or "" on the first start, in which case [Sentinel#start] generates
///   and saves one
/// @param currentEpoch the greatest epoch seen
/// @param port the listening port, announced to others unless `announcePort` is set
/// @param requirePass this Sentinel's own password, also sent to other Sentinels if `sentinelPass`
///   is not set; null for none
/// @param announceIp the address to announce instead of the link's local address, or null
/// @param announcePort the port to announce instead of `port`, or 0
/// @param denyScriptsReconfig true to forbid changing script paths with SENTINEL SET
/// @param sentinelUser the user for AUTH to other Sentinels, or null for the default user
/// @param sentinelPass the password for AUTH to other Sentinels, or null for none
/// @param logLevel the value of the "loglevel" directive
/// @param monitored the monitored masters in file order, with unique names
public record SentinelSettings(
        String myId,
        long currentEpoch,
        int port,
        @Nullable String requirePass,
        @Nullable String announceIp,
        int announcePort,
        boolean denyScriptsReconfig,
        @Nullable String sentinelUser,
        @Nullable String sentinelPass,
        boolean resolveHostnames,
        boolean announceHostnames,
        String logLevel,
        List<MonitoredMasterSettings> monitored) {

    public static final int DEFAULT_PORT = 26_379;

    public static final SentinelSettings DEFAULT =
            new SentinelSettings(
                    "",
                    0,
                    DEFAULT_PORT,
                    null,
                    null,
                    0,
                    true,
                    null,
                    null,
                    false,
                    false,
                    "notice",
                    List.of());

    public SentinelSettings {
        monitored = List.copyOf(monitored);
    }

    public SentinelSettings withMyId(String id) {
        return copyWith(builder -> builder.myId = id);
    }

    public SentinelSettings withCurrentEpoch(long epoch) {
        return copyWith(builder -> builder.currentEpoch = epoch);
    }

    public SentinelSettings withPort(int newPort) {
        return copyWith(builder -> builder.port = newPort);
    }

    public SentinelSettings withRequirePass(@Nullable String password) {
        return copyWith(builder -> builder.requirePass = password);
    }

    public SentinelSettings withAnnounceAddress(@Nullable String ip, int newPort) {
        return copyWith(builder -> {
            builder.announceIp = ip;
            builder.announcePort = newPort;
        });
    }

    public SentinelSettings withDenyScriptsReconfig(boolean deny) {
        return copyWith(builder -> builder.denyScriptsReconfig = deny);
    }

    public SentinelSettings withSentinelAuth(@Nullable String user, @Nullable String pass) {
        return copyWith(builder -> {
            builder.sentinelUser = user;
            builder.sentinelPass = pass;
        });
    }

    public SentinelSettings withHostnames(boolean resolve, boolean announce) {
        return copyWith(builder -> {
            builder.resolveHostnames = resolve;
            builder.announceHostnames = announce;
        });
    }

    public SentinelSettings withLogLevel(String level) {
        return copyWith(builder -> builder.logLevel = level);
    }

    public SentinelSettings withMonitored(List<MonitoredMasterSettings> masters) {
        return copyWith(builder -> builder.monitored = masters);
    }

    private SentinelSettings copyWith(Consumer<Builder> mutator) {
        var builder = new Builder(this);
        mutator.accept(builder);
        return builder.build();
    }

    /// A mutable copy of the record, with the fields in the same order.
    private static final class Builder {

        private String myId;
        private long currentEpoch;
        private int port;
        private @Nullable String requirePass;
        private @Nullable String announceIp;
        private int announcePort;
        private boolean denyScriptsReconfig;
        private @Nullable String sentinelUser;
        private @Nullable String sentinelPass;
        private boolean resolveHostnames;
        private boolean announceHostnames;
        private String logLevel;
        private List<MonitoredMasterSettings> monitored;

        Builder(SentinelSettings source) {
            myId = source.myId;
            currentEpoch = source.currentEpoch;
            port = source.port;
            requirePass = source.requirePass;
            announceIp = source.announceIp;
            announcePort = source.announcePort;
            denyScriptsReconfig = source.denyScriptsReconfig;
            sentinelUser = source.sentinelUser;
            sentinelPass = source.sentinelPass;
            resolveHostnames = source.resolveHostnames;
            announceHostnames = source.announceHostnames;
            logLevel = source.logLevel;
            monitored = source.monitored;
        }

        SentinelSettings build() {
            return new SentinelSettings(
                    myId,
                    currentEpoch,
                    port,
                    requirePass,
                    announceIp,
                    announcePort,
                    denyScriptsReconfig,
                    sentinelUser,
                    sentinelPass,
                    resolveHostnames,
                    announceHostnames,
                    logLevel,
                    monitored);
        }
    }
}
