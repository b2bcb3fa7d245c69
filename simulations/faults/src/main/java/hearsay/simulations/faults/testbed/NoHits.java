package hearsay.simulations.faults.testbed;

/// The reasons why a fault has had no effect, in the same words for all runtimes. See
/// [Effect#whyNoHits].
public final class NoHits {

    private static final String FILES_ADVICE =
            "; nodes write their data only with a configuration such as 'appendonly yes' and 'appendfsync always', or on SAVE";
    private static final String READS_ADVICE = "; a node reads its files when it restarts";

    public static final String NO_DELAYED_SYNC = "it delayed no fsync" + FILES_ADVICE;
    public static final String NO_WRITE = "no node wrote to the disk" + FILES_ADVICE;
    public static final String NO_SYNC = "no node synced a file" + FILES_ADVICE;
    public static final String NO_CONNECTION =
            "it cut no connection: the nodes on its two sides were down, already cut off, or not connected to each other";

    private NoHits() {}

    public static String notRead(String file) {
        return "no node read " + file + READS_ADVICE;
    }

    public static String notMissed(String file) {
        return "no node looked for " + file + " while it was missing" + READS_ADVICE;
    }
}
