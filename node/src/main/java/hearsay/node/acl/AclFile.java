package hearsay.node.acl;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The file named by `aclfile`, with one line `user <name> <rule>…` per user. The only other lines
/// allowed are empty ones, because ACL SAVE rewrites the file from scratch.
///
/// @param users the rights by user name
/// @param errors all errors in the file, in Redis' wording; empty if there are none
public record AclFile(Map<String, Rights> users, String errors) {

    private static final String NOTHING_CHANGED =
            "WARNING: ACL errors detected, no change to the previously active ACL rules was performed";

    /// Parses an ACL file. All strings are byte strings.
    ///
    /// @param name the file name to show in errors
    public static AclFile parse(String name, String text, RuleParser parser) {
        var users = new TreeMap<String, Rights>();
        var errors = new StringBuilder();
        int lineNumber = 0;
        for (var line : text.split("\n", -1)) {
            lineNumber++;
            var tokens = split(line);
            if (tokens.equals(List.of(""))) continue;
            var location = name + ":" + lineNumber;
            if (tokens.size() < 2 || !tokens.getFirst().equals("user")) {
                errors.append(location)
                        .append(" should start with user keyword followed by the username. ");
            } else if (!Users.isValidName(tokens.get(1))) {
                errors.append(
                        "'%s: username '%s' contains invalid characters. "
                                .formatted(location, tokens.get(1)));
            } else if (users.containsKey(tokens.get(1))) {
                errors.append(
                        "WARNING: Duplicate user '%s' found on line %s. "
                                .formatted(tokens.get(1), lineNumber));
            } else {
                var rights = parser.newUserRights();
                users.put(tokens.get(1), rights);
                applyRules(location, tokens.subList(2, tokens.size()), rights, parser, errors);
            }
        }
        if (!errors.isEmpty()) errors.append(NOTHING_CHANGED);
        return new AclFile(users, errors.toString());
    }

    /// Splits a line into its words. Unlike redis.conf, the file has no quotes and no comments.
    public static List<String> split(String line) {
        return List.of(line.strip().split(" ", -1));
    }

    /// Applies a user's rules. Reports every unknown command, but only the first other error, and
    /// without its rule, which may contain a password.
    private static void applyRules(
            String location,
            List<String> tokens,
            Rights rights,
            RuleParser parser,
            StringBuilder errors) {
        List<String> rules;
        try {
            rules = RuleParser.joinSelectors(tokens);
        } catch (InvalidRuleException _) {
            errors.append(location).append(": Unmatched parenthesis in selector definition. ");
            return;
        }
        boolean failed = false;
        for (var rule : rules) {
            try {
                parser.apply(rights, rule.strip());
            } catch (InvalidRuleException error) {
                if (error.reason() == InvalidRuleException.Reason.UNKNOWN_COMMAND) {
                    errors.append(
                            "%s: Error in applying operation '%s': %s. "
                                    .formatted(location, error.rule(), error.getMessage()));
                } else if (!failed) {
                    errors.append(location).append(": ").append(error.getMessage()).append(". ");
                    failed = true;
                }
            }
        }
    }

    /// Returns the contents of a file that declares these users, as a byte string.
    public static String format(Collection<User> users) {
        var text = new StringBuilder();
        for (var user : users) text.append(user).append('\n');
        return text.toString();
    }
}
