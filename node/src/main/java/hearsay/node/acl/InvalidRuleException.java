package hearsay.node.acl;

/// An invalid ACL rule, with the reason in Redis' wording.
@SuppressWarnings("serial")
public final class InvalidRuleException extends RuntimeException {

    /// The reasons why a rule can be invalid.
    public enum Reason {
        UNKNOWN_COMMAND("Unknown command or category name in ACL"),
        SYNTAX("Syntax error"),
        ALL_KEYS(
                "Adding a pattern after the * pattern (or the 'allkeys' flag) is not valid and does"
                        + " not have any effect. Try 'resetkeys' to start with an empty list of"
                        + " patterns"),
        ALL_CHANNELS(
                "Adding a pattern after the * pattern (or the 'allchannels' flag) is not valid and"
                        + " does not have any effect. Try 'resetchannels' to start with an empty list"
                        + " of channels"),
        NO_SUCH_PASSWORD("The password you are trying to remove from the user does not exist"),
        INVALID_HASH(
                "The password hash must be exactly 64 characters and contain only lowercase"
                        + " hexadecimal characters"),
        SUBCOMMAND_ARGUMENT("Allowing first-arg of a subcommand is not supported"),
        UNMATCHED_PARENTHESIS("Unmatched parenthesis in acl selector starting at '%s'.");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    private final Reason reason;
    private final String rule;

    InvalidRuleException(Reason reason, String rule) {
        super(reason.text().replace("%s", rule), null, false, false);
        this.reason = reason;
        this.rule = rule;
    }

    public Reason reason() {
        return reason;
    }

    /// Returns the rule as given, as a byte string. It may contain a password, so show it only to
    /// the client that sent it; see [#redactedRule].
    public String rule() {
        return rule;
    }

    /// Returns the rule with any password redacted, for logs and terminals. A word that is no rule
    /// may be a password without its `>`, or the part of one after a space.
    public String redactedRule() {
        return reason == Reason.SYNTAX ? "(redacted)" : redact(rule);
    }

    /// Redacts the password in a rule, if it has one.
    public static String redact(String rule) {
        boolean isSecret = !rule.isEmpty() && "><#!".indexOf(rule.charAt(0)) >= 0;
        return isSecret ? rule.charAt(0) + "(redacted)" : rule;
    }
}
