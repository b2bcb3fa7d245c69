package hearsay.simulations.observer.serverlog;

import hearsay.sentinel.model.InstanceAddress;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An event in a Sentinel's log. One about an instance has one of two forms:
///
/// ```
/// +sdown master NAME IP PORT
/// +sdown slave ID IP PORT @ NAME MASTER-IP MASTER-PORT
/// ```
public final class SentinelLine {

    private static final String ABORTED = "-failover-abort-";
    private static final String SWITCHED = "+switch-master";

    private final String[] words;

    private SentinelLine(String text) {
        words = text.split(" +", -1);
    }

    public static boolean isEvent(String text) {
        return text.length() > 1
                && (text.charAt(0) == '+' || text.charAt(0) == '-')
                && Character.isLowerCase(text.charAt(1));
    }

    /// Applies a reader to a message. The result is empty if the message is no event, or lacks a
    /// field that the reader asks for.
    public static <T> Optional<T> read(String text, Function<SentinelLine, @Nullable T> reader) {
        try {
            return isEvent(text)
                    ? Optional.ofNullable(reader.apply(new SentinelLine(text)))
                    : Optional.empty();
        } catch (IndexOutOfBoundsException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// Returns the name of the event's channel in Redis, such as `+sdown`.
    public String type() {
        return words[0].equals("+switch-primary") ? SWITCHED : words[0];
    }

    public boolean isAbort() {
        return type().startsWith(ABORTED);
    }

    public String abortReason() {
        return type().substring(ABORTED.length());
    }

    public boolean isAboutMaster() {
        return words[1].equals("master") || words[1].equals("primary");
    }

    public boolean isAboutSentinel() {
        return words[1].equals("sentinel");
    }

    public String instanceName() {
        return words[2];
    }

    public String masterName() {
        return type().equals(SWITCHED) ? words[1] : words[isAboutMaster() ? 2 : 6];
    }

    /// Returns the instance that the event is about; for a switch, the new master.
    public InstanceAddress instance() {
        return address(type().equals(SWITCHED) ? 4 : 3);
    }

    /// Returns the master of a replica; for a switch, the old master.
    public InstanceAddress master() {
        return address(type().equals(SWITCHED) ? 2 : 7);
    }

    /// Returns the option that `+set` has changed, as the client spelled it.
    public String option() {
        return words[5];
    }

    /// Returns the quorum of `+monitor`, or of a `+set` of that option.
    public int quorum() {
        return Integer.parseInt(words[6]);
    }

    /// Returns the leader of `+vote-for-leader`.
    public String leader() {
        return words[1];
    }

    /// Returns the epoch of `+new-epoch` or `+vote-for-leader`.
    public long epoch() {
        return Long.parseLong(words[type().equals("+new-epoch") ? 1 : 2]);
    }

    private InstanceAddress address(int first) {
        return InstanceAddress.of(words[first], Integer.parseInt(words[first + 1]));
    }
}
