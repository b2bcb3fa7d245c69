package hearsay.simulations.review.manifest;

import hearsay.node.config.ByteStrings;
import hearsay.node.config.CommandLine;
import hearsay.simulations.launcher.deployment.config.ConfigLine;
import hearsay.simulations.launcher.deployment.config.ConfigReader;
import hearsay.simulations.launcher.deployment.config.Configuration;
import hearsay.simulations.launcher.deployment.config.DirectiveRole;
import hearsay.simulations.launcher.deployment.config.Flaw;
import hearsay.simulations.review.shell.ProgramResult;
import hearsay.simulations.review.shell.UnknownText;
import hearsay.simulations.review.shell.UnsupportedScriptException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The directives with which a container starts its server or its Sentinel.
///
/// They are exact if the command line can be followed to the server and its files are in
/// ConfigMaps. Otherwise they are taken from the pod's `*.conf` files, which a script may change.
public final class ServerConfig {

    /// The key of `client-output-buffer-limit` for the class of replicas.
    public static final String REPLICA_BUFFER_LIMIT = "client-output-buffer-limit";

    private static final int MAX_INCLUDES = 20;
    private static final String OFFICIAL_WORKING_DIRECTORY = "/data";

    private final Container container;
    private final boolean isSentinel;
    private final List<ConfigLine> lines = new ArrayList<>();
    private final Map<String, String> directives = new HashMap<>();
    private final List<Flaw> refusals = new ArrayList<>();
    private final List<String> unknown = new ArrayList<>();
    private Configuration configuration = Configuration.UNKNOWN;
    private Optional<String> inexactReason = Optional.empty();
    private boolean isFirstProcess;
    private int includeCount;

    private ServerConfig(Container container, boolean isSentinel) {
        this.container = container;
        this.isSentinel = isSentinel;
    }

    /// @param pod all containers of the pod, including its init containers
    static ServerConfig of(Container server, List<Container> pod, Assumptions assumptions) {
        var config = new ServerConfig(server, false);
        List<String> commandLine = List.of();
        try {
            commandLine = config.followStart();
            config.readFile(commandLine);
            config.readOptions(commandLine);
        } catch (UnsupportedScriptException e) {
            config.guess(e.reason(), pod, commandLine);
        }
        assumptions.directives().forEach(config::assume);
        config.parse();
        config.directives.putIfAbsent("repl-diskless-sync", disklessSyncDefault(server.image()));
        return config;
    }

    /// A Sentinel rewrites its file, so it never starts from a ConfigMap as it is.
    static ServerConfig ofSentinel(Container sentinel, List<Container> pod) {
        var config = new ServerConfig(sentinel, true);
        List<String> commandLine = sentinel.commandLine();
        boolean isPlain =
                !commandLine.isEmpty()
                        && commandLine.getFirst().matches("(redis|valkey)-(sentinel|server)");
        config.guess("a script provides its file", pod, isPlain ? commandLine : List.of());
        config.parse();
        return config;
    }

    /// Returns why the directives are only a guess; empty if they are exact.
    public Optional<String> inexactReason() {
        return inexactReason;
    }

    /// Returns the modelled directives, as the parser of the image's version has read them.
    public Configuration configuration() {
        return configuration;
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

    /// Returns true if `shutdown-on-sigterm` has this option.
    public boolean stopsWith(String option) {
        return List.of(configuration.get("shutdown-on-sigterm", "").split(" ", -1))
                .contains(option);
    }

    /// Returns the port without TLS, which may be hidden.
    public String port() {
        return directives.getOrDefault("port", isSentinel ? "26379" : "6379");
    }

    boolean hasOfficialImage() {
        return container.image().isOfficial();
    }

    boolean isSentinel() {
        return isSentinel;
    }

    /// Returns true if the server is known to be process 1, which alone gets the kubelet's SIGTERM.
    boolean isFirstProcess() {
        return isFirstProcess;
    }

    boolean renames(String command) {
        return configuration.renames().containsKey(command);
    }

    boolean hasBundledModules() {
        return !container.image().isValkey()
                && container.image().majorVersion().orElse(8) >= 8
                && lines.stream()
                        .filter(line -> line.name().equals("loadmodule"))
                        .allMatch(line -> line.text().contains("/usr/local/lib/redis/modules/"));
    }

    /// Returns the reasons for which the process does not start with these directives.
    List<Flaw> refusals() {
        return refusals;
    }

    /// Returns a phrase for each directive whose effect is not known.
    List<String> unknown() {
        return unknown;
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
    private static String disklessSyncDefault(Image image) {
        if (image.isValkey()) return "yes";
        return image.majorVersion()
                .map(major -> major < 7 ? "no" : "yes")
                .orElse(UnknownText.VALUE);
    }

    /// Follows the container's command to the server that it starts.
    private List<String> followStart() {
        List<String> words = container.commandLine();
        if (!container.spec().get("command").isPresent()) {
            boolean hasExtraFlags =
                    container.environment().keySet().stream()
                            .anyMatch(name -> name.endsWith("_EXTRA_FLAGS"));
            if (!container.image().isOfficial() || hasExtraFlags)
                throw new UnsupportedScriptException(
                        "the entry point of %s is not in the input".formatted(container.image()));
            if (words.isEmpty() || words.getFirst().matches("-.*|.*\\.conf"))
                words.addFirst("redis-server");
        }
        List<List<String>> starts = new ArrayList<>();
        new ContainerHost(container) {
            @Override
            public void onFirstProcess() {
                isFirstProcess = true;
            }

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

    private void readFile(List<String> commandLine) {
        if (commandLine.size() > 1 && !commandLine.get(1).startsWith("-"))
            include(commandLine.get(1));
    }

    private void include(String path) {
        if (++includeCount > MAX_INCLUDES)
            throw UnsupportedScriptException.uses("too many includes");
        if (refuseIfMissing(path)) return;
        for (ConfigLine line : linesOf(path, UnknownText.requireKnown(container.readFile(path))))
            follow(line);
    }

    private void follow(ConfigLine line) {
        if (!line.name().equals("include") || line.arguments().size() != 1) add(line);
        else if (inexactReason.isEmpty()) include(line.arguments().getFirst());
        else refuseIfMissing(line.arguments().getFirst());
    }

    /// @return true if the file is certainly missing
    private boolean refuseIfMissing(String path) {
        if (!container.isMissing(path) || path.matches(".*[*?\\[].*")) return false;
        refusals.add(
                Flaw.certain(
                        "the server refuses to start without %s, which its ConfigMap does not have."
                                .formatted(UnknownText.excerpt(path))));
        return true;
    }

    private List<ConfigLine> linesOf(String path, String content) {
        List<ConfigLine> found = new ArrayList<>();
        List<String> texts = content.lines().toList();
        container.spend(texts.size());
        for (int i = 0; i < texts.size(); i++)
            ConfigLine.of(texts.get(i), "line %s of %s".formatted(i + 1, path))
                    .ifPresent(found::add);
        return found;
    }

    private void readOptions(List<String> commandLine) {
        if (commandLine.isEmpty()) return;
        List<String> arguments = commandLine.stream().skip(1).map(ByteStrings::of).toList();
        CommandLine parsed = CommandLine.parse(arguments);
        if (parsed.readsStandardInput()) unknown.add("the directives on standard input");
        for (String text : ByteStrings.toText(parsed.options()).lines().toList())
            ConfigLine.of(text, "the arguments of the container " + container.name())
                    .ifPresent(this::follow);
    }

    private void guess(String reason, List<Container> pod, List<String> commandLine) {
        inexactReason = Optional.of(reason);
        isFirstProcess = !commandLine.isEmpty() && isFirstProcess;
        lines.clear();
        directives.clear();
        Map<String, String> agreed = new HashMap<>();
        Set<String> seen = new HashSet<>();
        for (Container each : pod)
            each.files()
                    .forEach((path, content) -> {
                        if (!path.endsWith(".conf") || !seen.add(content)) return;
                        List<ConfigLine> file = linesOf(path, content);
                        if (!isOwnKind(path, file)) return;
                        file.stream().map(ServerConfig::hidePlaceholders).forEach(this::follow);
                        directives.forEach((name, value) ->
                                agreed.merge(
                                        name,
                                        value,
                                        (a, b) -> a.equals(b) ? a : UnknownText.VALUE));
                        directives.clear();
                    });
        directives.putAll(agreed);
        readOptions(commandLine);
    }

    /// The pod may also have the files of a proxy or a log shipper.
    private boolean isOwnKind(String path, List<ConfigLine> file) {
        boolean isOfSentinel =
                path.matches(".*sentinel[^/]*")
                        || file.stream().anyMatch(line -> line.name().equals("sentinel"));
        long knownCount =
                file.stream().filter(line -> DirectiveRole.of(line.name()).isPresent()).count();
        return isOfSentinel == isSentinel
                && (2 * knownCount > file.size() || path.matches(".*(redis|valkey)[^/]*"));
    }

    /// A script replaces `$NAME`, `${NAME}` and `%NAME%` before the server reads the file.
    private static ConfigLine hidePlaceholders(ConfigLine line) {
        return new ConfigLine(
                line.text()
                        .replaceAll(
                                "\\$[{(]?([A-Z_]\\w*+)[})]?|%([A-Z_]++)%",
                                UnknownText.VALUE + "$1$2"),
                line.location(),
                false);
    }

    private void assume(String name, String value) {
        var line =
                new ConfigLine(name + " " + (value.isEmpty() ? "\"\"" : value), "--assume", false);
        lines.removeIf(other -> other.name().equals(line.name()));
        directives.remove(line.name());
        add(line);
    }

    private void add(ConfigLine line) {
        lines.add(line);
        String name = line.name();
        String value = String.join(" ", line.arguments()).strip();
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

    private void parse() {
        String workingDirectory =
                container
                        .spec()
                        .get("workingDir")
                        .text(
                                container.image().isOfficial()
                                        ? OFFICIAL_WORKING_DIRECTORY
                                        : UnknownText.VALUE);
        directives.put("dir", resolve(workingDirectory, directives.getOrDefault("dir", ".")));
        ConfigReader.Result result =
                container.image().configReader().read(lines, inexactReason.isEmpty());
        configuration = result.configuration();
        unknown.addAll(result.unknown());
        refusals.addAll(result.refusals());
        if (!isSentinel && !configuration.sentinel().isEmpty())
            refusals.add(Flaw.certain("a server refuses to start with a Sentinel's directives."));
        if (configuration.values().containsKey("aclfile")) readAclFile();
    }

    private void readAclFile() {
        String path = path("aclfile", "").orElse("");
        refuseIfMissing(path);
        if (!configuration.users().isEmpty())
            refusals.add(
                    Flaw.certain("a server refuses to start with both aclfile and user lines."));
        String content = container.files().get(path);
        if (content == null) return;
        ConfigReader.Result users =
                container.image().configReader().read(linesOf(path, content), true);
        unknown.addAll(users.unknown());
        refusals.addAll(users.refusals());
        configuration = configuration.withAclFile(users.configuration().users());
    }
}
