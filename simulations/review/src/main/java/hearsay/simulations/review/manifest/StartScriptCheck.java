package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.config.Flaw;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/// Finds the places where the text of a start script contradicts the fields of its pod. They are
/// doubts even with `--assume scripts=harmless`, because a sound script fails in the wrong pod. The
/// script is not followed, so the line in question may never run.
final class StartScriptCheck {

    /// An absolute path after a redirection, or as the last argument of a command that writes.
    private static final Pattern WRITTEN_PATH =
            Pattern.compile(
                    "(?m)(?:> ?|\\b(?:(?:cp|mv)(?: [^\\s;|&>]{1,200}+){1,4}|touch|tee(?: -a)?) )"
                            + "[\"']?(/(?!dev/|proc/)[\\w./-]{1,200}+)[\"']? *+(?:$|[;|&)]|2>)");

    private StartScriptCheck() {}

    static List<Flaw> run(Container container, Resource set) {
        String script = ScriptSummary.textOf(container.commandLine(), container, new HashSet<>());
        String subject =
                "the start script of the container %s of %s"
                        .formatted(container.name(), set.name());
        List<Flaw> flaws = new ArrayList<>();
        WRITTEN_PATH
                .matcher(script)
                .results()
                .map(match -> match.group(1))
                .filter(container::isReadOnly)
                .findFirst()
                .ifPresent(path ->
                        flaws.add(
                                Flaw.possible(
                                        "%s writes to %s, which is read-only. Mount a writable volume there."
                                                .formatted(subject, path))));
        String service = set.root().get("spec", "serviceName").text("");
        List<String> domains =
                podDomain(set.name())
                        .matcher(script)
                        .results()
                        .map(match -> match.group(1))
                        .toList();
        if (!domains.isEmpty() && !domains.contains(service))
            flaws.add(
                    Flaw.possible(
                            "%s looks for pods below the name %s, but they have names only below the serviceName, which is '%s'. Make them agree."
                                    .formatted(subject, domains.getFirst(), service)));
        return flaws;
    }

    /// Matches the label after a pod's name, as in `$HOSTNAME.redis` and `redis-$i.redis`, except
    /// in the name of a file.
    private static Pattern podDomain(String setName) {
        return Pattern.compile(
                "(?<![\\w/.-])(?:\\$\\{?HOSTNAME}?|\\$\\(hostname\\)|%s-(?:\\d++|\\$\\{?\\w++}?))\\.(?!(?:conf|log|pid|rdb|aof)\\b)([a-z][a-z0-9-]{0,62}+)(?!\\$)"
                        .formatted(Pattern.quote(setName)));
    }
}
