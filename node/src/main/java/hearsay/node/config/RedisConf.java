package hearsay.node.config;

import hearsay.gossip.rules.RuleName;
import hearsay.gossip.version.Difference;
import hearsay.node.acl.InvalidRuleException;
import hearsay.node.acl.RuleParser;
import hearsay.node.acl.Users;
import hearsay.node.config.LoadedConfig.Rename;
import hearsay.node.version.ServerVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Reads redis.conf and the command line as `redis-server` 7.2 does.
///
/// The first invalid line causes a [ConfigException] with Redis' message and line number, followed
/// by the line's actual location. As in Redis, line numbers run consecutively through the file,
/// standard input and the command-line options.
public final class RedisConf {

    /// The Redis version reported in error messages and to clients.
    public static final String REDIS_VERSION = ServerVersion.DEFAULT.number();

    /// The output of `--version`. Tools take its first number, or its third word, as Redis'
    /// version.
    public static final String VERSION_LINE =
            "Redis server v=" + REDIS_VERSION + " sha=00000000:0 malloc=jvm bits=64 build=hearsay";

    private static final String BAD_DIRECTIVE = "Bad directive or wrong number of arguments";

    private static final String NO_SUCH_COMMAND = "No such command in rename-command";

    private static final Set<String> DEPRECATED_DIRECTIVES =
            new TreeSet<>(
                    List.of(
                            "list-max-ziplist-entries",
                            "list-max-ziplist-value",
                            "lua-replicate-commands"));

    /// The directive with which the files of 428715858 and earlier select `hearsay-rules
    /// separate-elections`, unless they select other rules.
    private static final String STORED_SEPARATE_ELECTIONS = "hearsay-separate-elections";

    private final ConfigFiles files;
    private final BiPredicate<ServerVersion, String> isCommand;
    private final boolean sentinel;
    private final Settings settings;
    private final Set<String> seenDirectives = new TreeSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<Rename> renames = new ArrayList<>();

    /// Deferred errors for `rename-command` lines, thrown if the version, which may be set later in
    /// the file, lacks the command.
    private final Map<String, ConfigException> deferredRenameErrors = new TreeMap<>();

    /// Deferred errors for directives newer than Redis 7.2, thrown if the version lacks them.
    private final Map<String, ConfigException> deferredDirectiveErrors = new LinkedHashMap<>();

    /// Checks of directives whose values depend on the version, which may be set later in the file.
    private final Map<String, Consumer<ServerVersion>> deferredValueChecks = new TreeMap<>();

    private final Set<String> removedCommands = new TreeSet<>();
    private final Set<String> addedCommands = new TreeSet<>();
    private final List<UserLine> users = new ArrayList<>();
    private final List<DirectiveLine> sentinelLines = new ArrayList<>();
    private boolean hasStoredSeparateElections;
    private boolean modulesLoaded;
    private boolean modulesConfigured;

    private RedisConf(
            ConfigFiles files, BiPredicate<ServerVersion, String> isCommand, boolean isSentinel) {
        this.files = files;
        this.isCommand = isCommand;
        this.sentinel = isSentinel;
        this.settings = new Settings(files);
        if (isSentinel) applySentinelDefaults();
    }

    private void applySentinelDefaults() {
        settings.load(Directives.require("port"), List.of("26379"), false);
        settings.load(Directives.require("protected-mode"), List.of("no"), false);
    }

    /// Reads a node's configuration.
    ///
    /// @param isCommand tests whether a version has a command with the given lower-case name; used
    ///   for `rename-command`
    /// @throws ConfigException with the message to print before exiting
    public static LoadedConfig read(
            CommandLine commandLine,
            ConfigFiles files,
            BiPredicate<ServerVersion, String> isCommand) {
        return new RedisConf(files, isCommand, false).read(commandLine);
    }

    /// Reads a node's configuration, assuming that all versions have the same commands.
    public static LoadedConfig read(
            CommandLine commandLine, ConfigFiles files, Predicate<String> isCommand) {
        return read(commandLine, files, (_, name) -> isCommand.test(name));
    }

    /// Reads a Sentinel's configuration, which may also contain `sentinel` lines.
    public static LoadedConfig readSentinel(
            CommandLine commandLine, ConfigFiles files, Predicate<String> isCommand) {
        return new RedisConf(files, (_, name) -> isCommand.test(name), true).read(commandLine);
    }

    private LoadedConfig read(CommandLine commandLine) {
        Optional<String> path =
                commandLine.file().map(file -> toAbsolutePath(files.workingDirectory(), file));
        var lines = new ConfigLines(new ServerSource());
        ConfigText text = lines.concatenate(path.map(this::expand).orElse(List.of()));
        if (commandLine.readsStandardInput()) appendStandardInput(text);
        text.endLine();
        text.append("the command-line options", commandLine.options());
        lines.read(text, 0);
        validate();
        settings.refresh();
        if (hasStoredSeparateElections && settings.cluster().rules() == RuleName.REDIS) {
            settings.load(
                    Directives.require("hearsay-rules"),
                    List.of(RuleName.SEPARATE_ELECTIONS.configName()),
                    false);
            settings.refresh();
        }
        for (Directive<?> directive : settings.directives().all()) {
            if (settings.isSetButUnsupported(directive))
                warnings.add(Settings.unsupportedWarning(directive));
        }
        return new LoadedConfig(settings, path, List.copyOf(warnings), renames, sentinelLines);
    }

    private void readLine(DirectiveLine line) {
        List<String> args = line.words();
        String name = ConfigTokenizer.toLowerCase(args.getFirst());
        if (sentinel && name.equals("sentinel") && args.size() > 1) {
            sentinelLines.add(line);
        } else if (name.equals("user") && args.size() > 1) {
            users.add(parseUserLine(args, line.location()));
        } else {
            if (name.equals("rename-command") && args.size() == 3)
                deferredRenameErrors.put(
                        ConfigTokenizer.toLowerCase(args.get(1)),
                        FatalErrors.of(line, NO_SUCH_COMMAND));
            if (DirectiveTable.isNewerThanDefault(name))
                deferredDirectiveErrors.putIfAbsent(
                        name,
                        FatalErrors.of(
                                line,
                                BAD_DIRECTIVE,
                                "%s; hearsay-version %s has it"
                                        .formatted(
                                                line.location(),
                                                DirectiveTable.versionsWith(name))));
            readDirective(name, line);
        }
    }

    /// Checks the syntax of a `user` line. Command names are checked later by the node.
    private UserLine parseUserLine(List<String> args, String location) {
        String name = args.get(1);
        if (!Users.isValidName(name))
            throw new ConfigException("Spaces not allowed in ACL usernames");
        if (users.stream().anyMatch(user -> user.name().equals(name))) {
            throw new ConfigException(
                    "Error in user declaration '"
                            + name
                            + "': Duplicate user found. A user can only be defined once in config"
                            + " files");
        }
        List<String> rules = dropFirst(dropFirst(args));
        try {
            RuleParser.checkSyntax(rules);
        } catch (InvalidRuleException error) {
            throw new ConfigException(
                    "Error in user declaration '"
                            + error.redactedRule()
                            + "': "
                            + error.getMessage());
        }
        return new UserLine(name, rules, location);
    }

    private void readDirective(String name, DirectiveLine line) {
        List<String> args = line.words();
        Directive<?> directive = Directives.find(name);
        if (directive != null && NewerDirectives.gainsValues(name)) {
            set(Objects.requireNonNull(DirectiveTable.findInNewestVersion(name)), args);
            deferredValueChecks.put(
                    name,
                    version -> {
                        try {
                            set(DirectiveTable.of(version).require(name), args);
                        } catch (ConfigException reason) {
                            throw FatalErrors.of(line, reason.text());
                        }
                    });
        } else if (directive != null) {
            set(directive, args);
        } else if (name.equals(STORED_SEPARATE_ELECTIONS) && args.size() == 2) {
            hasStoredSeparateElections = args.get(1).equalsIgnoreCase("yes");
        } else if (DEPRECATED_DIRECTIVES.contains(name) && args.size() == 2) {
            return;
        } else if (name.equals("rename-command") && args.size() == 3) {
            rename(args.get(1), args.get(2));
        } else if (name.equals("loadmodule") && args.size() >= 2) {
            modulesLoaded = true;
            warnings.add(
                    "WARNING: 'loadmodule' is accepted without effect: "
                            + DirectiveFeature.MODULES.limitation()
                            + ".");
        } else if (name.contains(".")) {
            if (args.size() < 2) throw new ConfigException("Module config specified without value");
            modulesConfigured = true;
        } else if (name.equals("sentinel")) {
            if (args.size() != 1)
                throw new ConfigException("sentinel directive while not in sentinel mode");
        } else {
            throw new ConfigException(BAD_DIRECTIVE);
        }
    }

    private void set(Directive<?> directive, List<String> args) {
        List<String> arguments = dropFirst(args);
        if (!directive.type().isMultiArg()) {
            if (args.size() != 2) throw new ConfigException("wrong number of arguments");
        } else if (args.size() == 2 && !args.get(1).isEmpty()) {
            // Several words in one argument, as in --save "60 1 300 10".
            List<String> parts = ConfigTokenizer.split(args.get(1));
            arguments = parts == null ? List.of() : parts;
        }
        settings.load(directive, arguments, !seenDirectives.add(directive.name()));
    }

    private void rename(String from, String to) {
        String command = ConfigTokenizer.toLowerCase(from);
        String newName = ConfigTokenizer.toLowerCase(to);
        if (!commandExists(command)) throw new ConfigException(NO_SUCH_COMMAND);
        removedCommands.add(command);
        addedCommands.remove(command);
        if (!newName.isEmpty()) {
            if (commandExists(newName))
                throw new ConfigException("Target command name already exists");
            addedCommands.add(newName);
        }
        renames.add(new Rename(command, newName));
    }

    private boolean commandExists(String name) {
        return addedCommands.contains(name)
                || (existsInAnyVersion(name) && !removedCommands.contains(name));
    }

    private boolean existsInAnyVersion(String name) {
        return ServerVersion.lines().stream().anyMatch(version -> isCommand.test(version, name));
    }

    private List<String> expand(String path) {
        return ConfigLines.isPattern(path) ? files.glob(path) : List.of(path);
    }

    private final class ServerSource implements ConfigLines.Source {

        @Override
        public List<String> find(DirectiveLine include) {
            return expand(
                    DirectiveValues.resolvePath(settings.getString("dir"), include.words().get(1)));
        }

        @Override
        public String read(String file) {
            try {
                return files.read(file);
            } catch (IOException error) {
                throw new ConfigException(
                        "Fatal error, can't open config file '%s': %s"
                                .formatted(file, error.getMessage()));
            }
        }

        @Override
        public void accept(DirectiveLine line) {
            readLine(line);
        }
    }

    private void appendStandardInput(ConfigText text) {
        try {
            text.append("standard input", files.readStandardInput());
        } catch (IOException error) {
            throw new ConfigException(
                    "Fatal error, can't read standard input: " + error.getMessage());
        }
    }

    private void validate() {
        checkNewerDirectives();
        checkLogfile();
        checkRenames();
        settings.userLines(users);
        boolean cluster = settings.getBoolean("cluster-enabled");
        if (cluster && settings.<Optional<HostPort>>value("replicaof").isPresent()) {
            throw FatalErrors.of("replicaof directive not allowed in cluster mode");
        }
        if (modulesConfigured && !modulesLoaded) {
            throw new ConfigException(
                    "Module Configuration detected without loadmodule directive or no ApplyConfig call: aborting");
        }
        if (modulesConfigured) {
            warnings.add(
                    "WARNING: module directives are accepted without effect: "
                            + DirectiveFeature.MODULES.limitation()
                            + ".");
        }
        if (cluster && settings.busPort() > 65535) {
            int offset = settings.busPort() - settings.getInt("port");
            throw new ConfigException(
                    String.format(
                            Locale.ROOT,
                            "Redis port number too high. Cluster communication port is %,d port numbers higher than your Redis port. Your Redis port number must be %s or less.",
                            offset,
                            65535 - offset));
        }
        int databases = settings.getInt("databases");
        if (cluster && databases > 1 && !settings.version().has(Difference.CLUSTER_DATABASES)) {
            if (seenDirectives.contains("databases")) {
                warnings.add(
                        "WARNING: Changing databases number from "
                                + databases
                                + " to 1 since we are in cluster mode");
            }
            settings.load(Directives.require("databases"), List.of("1"), false);
        }
    }

    private void checkNewerDirectives() {
        ServerVersion version = settings.version();
        deferredDirectiveErrors.forEach((name, error) -> {
            if (!DirectiveTable.isKnown(name, version)) throw error;
        });
        deferredValueChecks.values().forEach(check -> check.accept(version));
    }

    /// Checks the renames against the version, which is known only after reading everything.
    private void checkRenames() {
        for (Rename rename : renames) {
            String name = rename.command();
            ConfigException error = deferredRenameErrors.get(name);
            boolean missingInVersion =
                    existsInAnyVersion(name) && !isCommand.test(settings.version(), name);
            if (error != null && missingInVersion) throw error;
        }
    }

    /// Checks that the log file is writable. Without it, the operator could not see why a node
    /// exits.
    private void checkLogfile() {
        String logfile = settings.getString("logfile");
        if (logfile.isEmpty()) return;
        try {
            files.checkWritable(DirectiveValues.resolvePath(settings.getString("dir"), logfile));
        } catch (IOException error) {
            throw FatalErrors.of(
                    "Can't open the log file: "
                            + error.getMessage()
                            + "\n(logfile "
                            + logfile
                            + ")");
        }
    }

    private static List<String> dropFirst(List<String> args) {
        return List.copyOf(args.subList(1, args.size()));
    }

    private static String toAbsolutePath(String workingDirectory, String file) {
        String directory = workingDirectory;
        String rest = file;
        while (rest.startsWith("../") && directory.length() > 1) {
            directory = directory.substring(0, Math.max(1, directory.lastIndexOf('/')));
            rest = rest.substring(3);
        }
        return DirectiveValues.resolvePath(directory, rest);
    }
}
