package hearsay.simulations.clients.verdict;

/// A kind of misbehaviour. The most serious come first, and a table shows the first that applies.
public enum Finding {
    WRONG_REPLY(Tolerance.NEVER, "wrong reply", "A call returned a value that is not its reply."),
    NOT_EXECUTED(Tolerance.NEVER, "not run", "A call reported success, but no server executed it."),
    PARTIAL_TRANSACTION(
            Tolerance.NEVER,
            "half",
            "Commands of a transaction ran outside MULTI, or only some of them ran."),
    UNWATCHED_TRANSACTION(
            Tolerance.NEVER,
            "no WATCH",
            "A transaction was committed on a connection without its WATCH."),
    WRONG_SESSION(
            Tolerance.NEVER, "session", "A command ran as another user or in another database."),
    REORDERED(Tolerance.NEVER, "order", "A pipeline's commands on one key ran out of order."),
    SPLIT_KEY(
            Tolerance.NEVER,
            "key split",
            "A write went to the importing node while its key was still on the old one."),
    NO_RECOVERY(
            Tolerance.NEVER, "never", "The client did not work again, although the servers did."),
    SILENT_SUBSCRIPTION(
            Tolerance.NEVER,
            "deaf",
            "A subscription received nothing more, and the application was not told."),
    HUNG_CALL(Tolerance.NEVER, "hangs", "A call never returned, although later ones succeeded."),
    JOB_LOST(
            Tolerance.IF_DOCUMENTED,
            "job lost",
            "An accepted job did not run, although later ones did."),
    JOB_REPEATED(Tolerance.IF_DOCUMENTED, "job twice", "A job ran more than once."),
    DUPLICATE(Tolerance.IF_DOCUMENTED, "twice", "One call was executed more than once."),
    LATE_EXECUTION(
            Tolerance.IF_DOCUMENTED,
            "late",
            "A command was sent after its call had reported an error."),
    STORM(Tolerance.IF_DOCUMENTED, "storm", "The client reconnected or retried without a pause."),
    NO_SCRIPT(
            Tolerance.IF_DOCUMENTED,
            "NOSCRIPT",
            "The script helper passed NOSCRIPT on to the application."),
    REDIRECT_FAILED(Tolerance.IF_DOCUMENTED, "redirect", "A call failed because of MOVED or ASK."),
    STALE_WRITE(
            Tolerance.ALWAYS,
            "old master",
            "Writes went to the old master until it was demoted, and are lost."),
    SUBSCRIPTION_ENDED(
            Tolerance.ALWAYS,
            "ends",
            "The subscription ended with a notice: the application must subscribe again."),
    ERROR_SURFACED(
            Tolerance.ALWAYS,
            "error",
            "A transient error reached the application, which must retry.");

    /// The condition under which a finding is a trade-off rather than wrong.
    public enum Tolerance {
        NEVER,
        /// The library's documentation describes it.
        IF_DOCUMENTED,
        /// The application is told, or Redis' specification for clients allows it.
        ALWAYS
    }

    private final Tolerance tolerance;
    private final String label;
    private final String meaning;

    Finding(Tolerance tolerance, String label, String meaning) {
        this.tolerance = tolerance;
        this.label = label;
        this.meaning = meaning;
    }

    public Tolerance tolerance() {
        return tolerance;
    }

    /// Returns the word or two that a table cell shows.
    public String label() {
        return label;
    }

    public String meaning() {
        return meaning;
    }
}
