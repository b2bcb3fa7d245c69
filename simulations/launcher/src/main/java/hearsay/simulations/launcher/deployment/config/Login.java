package hearsay.simulations.launcher.deployment.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// The credentials with which a replica, a Sentinel or a script connects to a server.
///
/// @param user empty for the default user
/// @param password empty if no AUTH is sent
public record Login(String user, String password) {

    /// From best to worst.
    public enum Access {
        GRANTED,
        UNKNOWN,
        DENIED;

        Access and(Access other) {
            return compareTo(other) > 0 ? this : other;
        }
    }

    /// The commands of the categories `@admin` and `@dangerous` that members and hooks send.
    private static final Set<String> ADMIN_COMMANDS =
            Set.of(
                    "psync",
                    "replconf",
                    "slaveof",
                    "config|rewrite",
                    "client|kill",
                    "client|pause",
                    "cluster|failover",
                    "role");

    public static Login ofReplica(Configuration replica) {
        return new Login(replica.get("masteruser", ""), replica.get("masterauth", ""));
    }

    /// Returns whether a replica with this login can sync. Unlike other clients, it gives up if
    /// AUTH fails, as it does when the master needs no password.
    public Access replicatesFrom(Configuration master) {
        boolean isSuperfluous =
                user.isEmpty()
                        && !password.isEmpty()
                        && new Login("", "").logsIn(master) == Access.GRANTED;
        if (isSuperfluous) return master.isComplete() ? Access.DENIED : Access.UNKNOWN;
        Access access = logsIn(master).and(mayRun(master, List.of("psync", "replconf")));
        // A replica whose PSYNC is refused falls back to SYNC, without offsets or partial syncs.
        boolean fallsBack =
                logsIn(master).and(mayRun(master, List.of("sync", "replconf"))) == Access.GRANTED;
        return access == Access.DENIED && fallsBack ? Access.UNKNOWN : access;
    }

    /// @param commands in lower case, with a subcommand as in `config|rewrite`
    public Access mayRun(Configuration server, List<String> commands) {
        Access access = logsIn(server);
        // After a failed AUTH, the connection goes on as the default user.
        if (access == Access.DENIED && !password.isEmpty())
            return new Login("", "").mayRun(server, commands);
        for (String command : commands)
            access =
                    access.and(
                            rules(server)
                                    .map(rules -> permits(rules, command))
                                    .orElse(Access.GRANTED));
        return access;
    }

    /// Returns whether the user may publish and subscribe to the Sentinels' channel.
    Access maySendHello(Configuration server) {
        if (logsIn(server) == Access.DENIED || rules(server).isEmpty()) return Access.GRANTED;
        Access access =
                server.get("acl-pubsub-default", "").equals("allchannels")
                        ? Access.GRANTED
                        : Access.DENIED;
        for (String rule : rules(server).get()) {
            if (rule.matches("(?i)allchannels|&\\*|&__sentinel__:(hello|\\*)"))
                access = Access.GRANTED;
            else if (rule.matches("(?i)reset(channels)?")) access = Access.DENIED;
            else if (access == Access.DENIED && rule.matches("&.*[*?\\[].*"))
                access = Access.UNKNOWN;
        }
        return access;
    }

    /// Returns whether the default user's permissions cover all writes, even if it is switched off.
    static boolean mayDefaultUserWrite(Configuration server) {
        return new Login("", "")
                .rules(server)
                .map(rules ->
                        permits(rules, "set") == Access.GRANTED
                                && rules.stream()
                                        .anyMatch(rule -> rule.matches("(?i)allkeys|(%RW)?~\\*"))
                                && rules.stream().noneMatch("-@write"::equalsIgnoreCase))
                .orElse(true);
    }

    private String userName() {
        return user.isEmpty() || password.isEmpty() ? "default" : user;
    }

    private Optional<List<String>> rules(Configuration server) {
        return server.users().stream()
                .filter(line -> line.getFirst().equals(userName()))
                .map(line -> line.subList(1, line.size()))
                .findFirst();
    }

    private Access logsIn(Configuration server) {
        if (server.values().containsKey("aclfile") || user.contains(ConfigLine.HIDDEN))
            return Access.UNKNOWN;
        Optional<List<String>> rules = rules(server);
        if (rules.isPresent()) return logsIn(rules.get());
        if (!userName().equals("default"))
            return server.isComplete() && !server.users().isEmpty()
                    ? Access.DENIED
                    : Access.UNKNOWN;
        String required = server.get("requirepass", "");
        return required.isEmpty() ? Access.GRANTED : matches(required);
    }

    private Access logsIn(List<String> rules) {
        boolean isEnabled = false;
        boolean needsPassword = true;
        List<String> secrets = new ArrayList<>();
        for (String rule : rules) {
            String keyword = rule.toLowerCase(Locale.ROOT);
            if (keyword.matches("on|off|reset")) isEnabled = keyword.equals("on");
            if (keyword.matches("nopass|resetpass|reset")) {
                needsPassword = !keyword.equals("nopass");
                secrets.clear();
            } else if (rule.matches("(?s)[>#].*")) {
                needsPassword = true;
                secrets.add(rule);
            } else if (rule.matches("(?s)[<!].*") || rule.startsWith(ConfigLine.HIDDEN))
                return Access.UNKNOWN;
        }
        if (!isEnabled) return Access.DENIED;
        if (!needsPassword) return Access.GRANTED;
        return secrets.stream()
                .map(secret ->
                        secret.startsWith(">")
                                ? matches(secret.substring(1))
                                : matchesHash(secret.substring(1)))
                .min(Access::compareTo)
                .orElse(Access.DENIED);
    }

    /// A hidden value names its source after the mark, if that is known. Values from different
    /// sources may still be equal; one of unknown source is taken to be the right one.
    private Access matches(String required) {
        if (password.isEmpty()) return Access.DENIED;
        if (password.equals(required) || password.equals(ConfigLine.HIDDEN)) return Access.GRANTED;
        return (password + required).contains(ConfigLine.HIDDEN) ? Access.UNKNOWN : Access.DENIED;
    }

    private Access matchesHash(String hash) {
        if ((password + hash).contains(ConfigLine.HIDDEN)) return Access.UNKNOWN;
        return hash(password).equals(hash) ? Access.GRANTED : Access.DENIED;
    }

    /// Returns a password as ACL LIST shows it.
    public static String hash(String password) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(password.getBytes(UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JVM has SHA-256", e);
        }
    }

    private static Access permits(List<String> rules, String command) {
        Access access = Access.DENIED;
        for (String original : rules) {
            String rule =
                    original.toLowerCase(Locale.ROOT)
                            .replaceFirst("^allcommands$", "+@all")
                            .replaceFirst("^(nocommands|reset)$", "-@all");
            if (rule.startsWith("(") && access != Access.GRANTED) return Access.UNKNOWN;
            if (!rule.matches("[+-].+")) continue;
            Access effect = rule.startsWith("+") ? Access.GRANTED : Access.DENIED;
            String subject = rule.substring(1);
            boolean isAdminCategory = subject.matches("@(admin|dangerous)");
            if (subject.equals("@all")
                    || subject.equals(command)
                    || command.startsWith(subject + "|")
                    || (isAdminCategory && ADMIN_COMMANDS.contains(command))
                    || (subject.equals("@dangerous") && command.equals("info"))) access = effect;
            else if (subject.matches("@(fast|slow|connection|pubsub|transaction)")
                    && access != effect) access = Access.UNKNOWN;
        }
        return access;
    }

    @Override
    public String toString() {
        return "Login[" + userName() + "]";
    }
}
