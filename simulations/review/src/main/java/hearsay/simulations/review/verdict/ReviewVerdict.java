package hearsay.simulations.review.verdict;

import hearsay.simulations.launcher.deployment.Notice;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The overall result of a review, with its exit code.
public enum ReviewVerdict {
    SAFE("safe", 0),
    UNSAFE("unsafe", 1),
    CANNOT_TELL("cannot tell", 4);

    private final String text;
    private final int exitCode;

    ReviewVerdict(String text, int exitCode) {
        this.text = text;
        this.exitCode = exitCode;
    }

    /// Fails closed: a doubt prevents "safe", and a model that may be wrong prevents both answers.
    static ReviewVerdict of(boolean isSafeInModel, List<Notice> notices) {
        Set<Notice.Kind> kinds = notices.stream().map(Notice::kind).collect(Collectors.toSet());
        if (kinds.contains(Notice.Kind.INCOMPLETE) || kinds.contains(Notice.Kind.OPAQUE))
            return CANNOT_TELL;
        if (!isSafeInModel
                || kinds.contains(Notice.Kind.OUTAGE)
                || kinds.contains(Notice.Kind.FLAW)) return UNSAFE;
        return kinds.contains(Notice.Kind.DOUBT) || kinds.contains(Notice.Kind.UNKNOWN)
                ? CANNOT_TELL
                : SAFE;
    }

    public String text() {
        return text;
    }

    public int exitCode() {
        return exitCode;
    }
}
