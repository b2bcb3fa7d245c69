package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.config.Login;
import hearsay.simulations.review.shell.ProgramResult;
import hearsay.simulations.review.shell.UnknownText;
import hearsay.simulations.review.shell.UnsupportedScriptException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// An invocation of redis-cli or valkey-cli.
///
/// @param command the Redis command, in lower case
/// @param exitsOnError true with `-e`; without it, an error reply exits with 0
record CliCall(
        String host,
        String port,
        boolean usesTls,
        Login login,
        boolean exitsOnError,
        List<String> command) {

    static boolean isCli(String program) {
        return program.matches("(.*/)?(redis|valkey)-cli");
    }

    /// @param isValkey true if the program is Valkey's, which also reads `VALKEYCLI_AUTH`
    static CliCall parse(List<String> words, Map<String, String> environment, boolean isValkey) {
        Map<String, String> options = new HashMap<>();
        int index = 1;
        while (index < words.size() && words.get(index).startsWith("-")) {
            String option = words.get(index++);
            if (option.matches("-[hpasn]|--(pass|user|cacert|cacertdir|cert|key|sni)")
                    && index < words.size()) options.put(option, words.get(index++));
            else if (option.matches("-[ec]|--(tls|insecure|raw|no-auth-warning)"))
                options.put(option, "");
            else throw UnsupportedScriptException.uses("redis-cli " + option);
        }
        if (index == words.size())
            throw UnsupportedScriptException.uses("redis-cli without a command");
        String inherited = environment.getOrDefault("REDISCLI_AUTH", "");
        if (isValkey) inherited = environment.getOrDefault("VALKEYCLI_AUTH", inherited);
        String password = options.getOrDefault("-a", options.getOrDefault("--pass", inherited));
        return new CliCall(
                options.getOrDefault("-h", "localhost"),
                options.getOrDefault("-p", "6379"),
                options.containsKey("--tls"),
                new Login(options.getOrDefault("--user", ""), password),
                options.containsKey("-e"),
                words.subList(index, words.size()).stream()
                        .map(word -> UnknownText.requireKnown(word).toLowerCase(Locale.ROOT))
                        .toList());
    }

    /// Returns the command as ACL rules name it, such as `cluster|failover`.
    String aclName() {
        boolean hasSubcommand =
                command.size() > 1 && command.getFirst().matches("cluster|client|config|sentinel");
        return String.join("|", command.subList(0, hasSubcommand ? 2 : 1));
    }

    boolean isLocal() {
        return host.matches("localhost|127\\.0\\.0\\.1|::1|0\\.0\\.0\\.0")
                || host.equals(Container.SELF);
    }

    /// @param reply an error if it starts with `-`
    ProgramResult print(String reply) {
        if (!reply.startsWith("-"))
            return ProgramResult.success(reply.endsWith("\n") ? reply : reply + "\n");
        String error = reply.substring(1) + "\n";
        return exitsOnError ? new ProgramResult(1, "", error) : ProgramResult.success(error + "\n");
    }
}
