package hearsay.simulations.review.manifest;

import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.review.shell.ProgramResult;
import hearsay.simulations.review.shell.UnknownText;
import hearsay.simulations.review.shell.UnsupportedScriptException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The directives with which a container starts its server.
///
/// They are exact if the command line can be followed to the server and its files are in
/// ConfigMaps. Otherwise they are taken from the pod's `*.conf` files, which a script may change.
public final class ServerConfig {

    /// The key of `client-output-buffer-limit` for the class of replicas.
    public static final String REPLICA_BUFFER_LIMIT = "client-output-buffer-limit";

    private static final int MAX_INCLUDES = 20;
    private static final String OFFICIAL_IMAGE =
            "(.*/)?(library/redis|valkey/valkey)([:@].*)?|([^/]*[.:][^/]*/)?redis([:@].*)?";
    private static final String OFFICIAL_WORKING_DIRECTORY = "/data";

    private final Map<String, String> directives = new HashMap<>();
    private Optional<String> inexactReason = Optional.empty();
    private int includeCount;

    private ServerConfig() {}

    /// @param pod all containers of the pod, including its init containers
    static ServerConfig of(Container server, List<Container> pod, Assumptions assumptions) {
        var config = new ServerConfig();
        List<String> commandLine = List.of();
        try {
            commandLine = serverCommandLine(server);
            config.readFiles(commandLine, server);
        } catch (UnsupportedScriptException e) {
            config.inexactReason = Optional.of(e.reason());
            config.directives.clear();
            config.guessFrom(pod);
        }
        config.readOptions(commandLine);
        assumptions.directives().forEach((name, value) -> config.directives.remove(name));
        assumptions.directives().forEach((name, value) -> config.add(name + " " + value));
        config.directives.putIfAbsent("repl-diskless-sync", disklessSyncDefault(server));
        String workingDirectory =
                server.spec()
                        .get("workingDir")
                        .text(isOfficial(server) ? OFFICIAL_WORKING_DIRECTORY : UnknownText.VALUE);
        config.directives.put(
                "dir", resolve(workingDirectory, config.directives.getOrDefault("dir", ".")));
        return config;
    }

    /// Returns why the directives are only a guess; empty if they are exact.
    public Optional<String> inexactReason() {
        return inexactReason;
    }

    /// Returns the directive's arguments, or the default if it is not set. Empty if the value is in
    /// a Secret, or the files disagree.
    public Optional<String> get(String name, String defaultValue) {
        return Optional.of(directives.getOrDefault(name, defaultValue))
                .filter(value -> !value.contains(UnknownText.VALUE));
    }

    public boolean has(String name) {
        return directives.containsKey(name);
    }

    public boolean is(String name, String value) {
        return value.equalsIgnoreCase(directives.get(name));
    }

    boolean renames(String command) {
        return has("rename-command " + command);
    }

    /// Returns the absolute path of the file that a directive names.
    Optional<String> path(String name, String defaultValue) {
        return get(name, defaultValue)
                .map(file -> resolve(directives.getOrDefault("dir", ""), file))
                .filter(path -> !path.contains(UnknownText.VALUE));
    }

    private static String resolve(String directory, String path) {
        if (path.contains("..")) return UnknownText.VALUE;
        if (path.startsWith("/")) return path;
        return directory + "/" + path.replaceFirst("^\\.(/|$)", "");
    }

    /// Redis 7 changed this default, so it is unknown if the image's tag has no version.
    private static String disklessSyncDefault(Container container) {
        if (container.imageName().startsWith("valkey")) return "yes";
        if (container.image().matches(".*redis[^/:]*:v?[2-6]\\b[^/]*")) return "no";
        return container.image().matches(".*redis[^/:]*:v?[7-9]\\b[^/]*")
                ? "yes"
                : UnknownText.VALUE;
    }

    private static boolean isOfficial(Container container) {
        return container.image().matches(OFFICIAL_IMAGE);
    }

    /// Follows the container's command to the server that it starts.
    private static List<String> serverCommandLine(Container container) {
        List<String> words = container.commandLine();
        if (!container.spec().get("command").isPresent()) {
            boolean hasExtraFlags =
                    container.environment().keySet().stream()
                            .anyMatch(name -> name.endsWith("_EXTRA_FLAGS"));
            if (!isOfficial(container) || hasExtraFlags)
                throw new UnsupportedScriptException(
                        "the entry point of %s is not in the input".formatted(container.image()));
            if (words.isEmpty() || words.getFirst().matches("-.*|.*\\.conf"))
                words.addFirst("redis-server");
        }
        List<List<String>> starts = new ArrayList<>();
        new ContainerHost(container) {
            @Override
            ProgramResult runOther(List<String> arguments, Map<String, String> environment) {
                if (!arguments.getFirst().matches("(redis|valkey)-server"))
                    throw UnsupportedScriptException.uses(arguments.getFirst());
                starts.add(arguments);
                return ProgramResult.success("");
            }
        }.execute(words);
        if (starts.size() != 1)
            throw new UnsupportedScriptException("it does not start exactly one server");
        return starts.getFirst();
    }

    private void readFiles(List<String> commandLine, Container container) {
        if (commandLine.size() > 1 && !commandLine.get(1).startsWith("--"))
            include(commandLine.get(1), container);
        for (int i = 1; i + 1 < commandLine.size(); i++)
            if (commandLine.get(i).equals("--include")) include(commandLine.get(i + 1), container);
    }

    private void include(String path, Container container) {
        if (++includeCount > MAX_INCLUDES)
            throw UnsupportedScriptException.uses("too many includes");
        for (String line : UnknownText.requireKnown(container.readFile(path)).lines().toList()) {
            List<String> words = ConfigTokenizer.split(line);
            if (words != null && words.size() == 2 && words.getFirst().equalsIgnoreCase("include"))
                include(words.getLast(), container);
            else add(line);
        }
    }

    private void guessFrom(List<Container> pod) {
        for (Container container : pod)
            container
                    .files()
                    .forEach((path, content) -> {
                        if (!path.endsWith(".conf") || path.matches(".*sentinel[^/]*")) return;
                        var file = new ServerConfig();
                        content.lines().forEach(file::add);
                        file.directives.forEach((name, value) ->
                                directives.merge(
                                        name,
                                        value,
                                        (a, b) -> a.equals(b) ? a : UnknownText.VALUE));
                    });
    }

    /// Like the server, this accepts `--name value` as one argument or as several.
    private void readOptions(List<String> commandLine) {
        List<String> lines = new ArrayList<>();
        for (String word : commandLine) {
            if (word.startsWith("--")) lines.add(word.substring(2));
            else if (!lines.isEmpty())
                lines.add(lines.removeLast() + " \"" + word.replaceAll("[\"\\\\]", "") + "\"");
        }
        lines.forEach(this::add);
    }

    private void add(String line) {
        List<String> words = ConfigTokenizer.split(line);
        if (words == null || words.isEmpty() || words.getFirst().startsWith("#")) return;
        String name = words.getFirst().toLowerCase(Locale.ROOT).replace("slave", "replica");
        String value = String.join(" ", words.subList(1, words.size())).strip();
        if (name.equals("rename-command") && words.size() > 1)
            name += " " + words.get(1).toLowerCase(Locale.ROOT);
        if (!name.equals(REPLICA_BUFFER_LIMIT)) {
            directives.put(name, value);
            return;
        }
        List<String> limits = List.of(value.toLowerCase(Locale.ROOT).split("\\s+", -1));
        if (limits.size() % 4 != 0) directives.put(name, UnknownText.VALUE);
        for (int i = 0; i + 3 < limits.size(); i += 4)
            if (limits.get(i).matches("replica|slave"))
                directives.put(name, String.join(" ", limits.subList(i + 1, i + 4)));
    }
}
