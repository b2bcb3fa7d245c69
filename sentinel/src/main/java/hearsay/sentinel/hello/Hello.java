package hearsay.sentinel.hello;

import org.jspecify.annotations.Nullable;

/// A hello message, in which a Sentinel announces itself and its configuration of one master. It is
/// sent every two seconds, through Pub/Sub on the master and its replicas and by PUBLISH to the
/// other Sentinels. Hellos let Sentinels discover each other and spread the newest configuration.
///
/// `ip,port,runid,epoch,name,master-ip,master-port,master-config-epoch`
///
/// Source: "Sentinels and replicas auto discovery", "Configuration propagation".
public record Hello(
        String ip,
        int port,
        String runId,
        long currentEpoch,
        String masterName,
        String masterHost,
        int masterPort,
        long masterConfigEpoch) {

    /// The Pub/Sub channel for hellos.
    public static final String CHANNEL = "__sentinel__:hello";

    private static final int FIELD_COUNT = 8;

    /// Parses a hello, or returns null if the message is malformed. Anyone can publish on the
    /// channel.
    public static @Nullable Hello parse(String message) {
        var fields = message.split(",", -1);
        if (fields.length != FIELD_COUNT) return null;
        try {
            return new Hello(
                    fields[0],
                    Integer.parseInt(fields[1]),
                    fields[2],
                    Long.parseUnsignedLong(fields[3]),
                    fields[4],
                    fields[5],
                    Integer.parseInt(fields[6]),
                    Long.parseUnsignedLong(fields[7]));
        } catch (NumberFormatException _) {
            return null;
        }
    }

    @Override
    public String toString() {
        return String.join(
                ",",
                ip,
                Integer.toString(port),
                runId,
                Long.toUnsignedString(currentEpoch),
                masterName,
                masterHost,
                Integer.toString(masterPort),
                Long.toUnsignedString(masterConfigEpoch));
    }
}
