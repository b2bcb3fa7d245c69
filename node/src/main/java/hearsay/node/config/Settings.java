package hearsay.node.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.gossip.version.Difference;
import hearsay.node.config.Directive.Trait;
import hearsay.node.encoding.PackedThreshold;
import hearsay.node.keyspace.Glob;
import hearsay.node.keyspace.ValueSettings;
import hearsay.node.resp.ReplyCache;
import hearsay.node.version.ServerVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The configuration of one node: the value of every directive, with `CONFIG GET` and `CONFIG SET`.
///
/// Frequently read values are in [#network], [#server], [#replication], [#cluster], [#memory] and
/// [#values]. These records are rebuilt on every change, so a read is just a field access. Names
/// and values are byte strings (one character per byte). Not thread-safe.
public final class Settings {

    /// Name prefix of Hearsay's own directives.
    private static final String HEARSAY_PREFIX = "hearsay";

    private final ConfigFiles files;
    private DirectiveTable table = DirectiveTable.of(ServerVersion.DEFAULT);
    private final DirectiveValues values = new DirectiveValues();
    private final List<ChangeListener> listeners = new ArrayList<>();
    private final PackedThreshold listPackedThreshold = new PackedThreshold();

    /// Directives that were set explicitly, even if to their default.
    private final Set<String> explicitlySet = new TreeSet<>();

    private NetworkSettings network;
    private ServerSettings server;
    private ReplicationSettings replication;
    private ClusterSettings cluster;
    private TlsSettings tls;
    private ValueSettings valueSettings;
    private MemorySettings memory;
    private StorageSettings storage;

    private List<UserLine> userLines = List.of();
    private @Nullable Supplier<List<DirectiveType.Line>> userLinesSupplier;

    private record ChangeListener(Set<String> names, Consumer<Settings> listener) {}

    /// The context of a `CONFIG SET` request.
    ///
    /// @param local whether the client is on this machine
    /// @param loading whether the dataset is loading
    public record SetContext(boolean local, boolean loading) {}

    /// Creates settings with default values.
    public Settings(ConfigFiles files) {
        this.files = files;
        DirectiveTable.ALL_DEFAULTS.forEach(values::put);
        values.put("dir", files.workingDirectory());
        network = NetworkSettings.of(values);
        server = ServerSettings.of(values);
        replication = ReplicationSettings.of(values);
        cluster = ClusterSettings.of(values);
        tls = TlsSettings.of(values);
        valueSettings = buildValueSettings();
        memory = MemorySettings.of(values);
        storage = StorageSettings.of(values);
    }

    public StorageSettings storage() {
        return storage;
    }

    public NetworkSettings network() {
        return network;
    }

    public ServerSettings server() {
        return server;
    }

    public ReplicationSettings replication() {
        return replication;
    }

    public ClusterSettings cluster() {
        return cluster;
    }

    public TlsSettings tls() {
        return tls;
    }

    public MemorySettings memory() {
        return memory;
    }

    public ValueSettings values() {
        return valueSettings;
    }

    public OutputLimit clientOutputBufferLimit(OutputLimits.ClientClass clientClass) {
        return network.outputLimits().of(clientClass);
    }

    /// `CONFIG GET`: returns the names and values that match the patterns, without duplicates. A
    /// name without `* ? [` is echoed as written and also finds hidden directives. Unknown names
    /// are omitted. Hearsay's own directives match `hearsay*` but not `*`.
    public Map<String, String> get(List<String> patterns) {
        Map<String, String> matches = new LinkedHashMap<>();
        Set<String> seen = new LinkedHashSet<>();
        for (String pattern : patterns) {
            if (isPattern(pattern)) {
                boolean includeHearsay =
                        ConfigTokenizer.toLowerCase(pattern).startsWith(HEARSAY_PREFIX);
                for (var entry : table.visible().entrySet()) {
                    String name = entry.getKey();
                    // A tool may copy these settings to a redis-server, which would reject
                    // Hearsay's own.
                    if (name.startsWith(HEARSAY_PREFIX) && !includeHearsay) continue;
                    if (matches(pattern, name) && seen.add(name))
                        matches.put(name, format(entry.getValue()));
                }
                continue;
            }
            Directive<?> directive = table.find(pattern);
            if (directive != null && seen.add(ConfigTokenizer.toLowerCase(pattern)))
                matches.put(pattern, format(directive));
        }
        return matches;
    }

    /// Returns the cache for replies that depend only on the settings. Every change clears it.
    public ReplyCache replyCache() {
        return values.replyCache;
    }

    /// `CONFIG SET`: applies all pairs or none.
    ///
    /// @param pairs name, value, name, value …
    /// @return log lines for directives that were accepted but have no effect
    /// @throws ConfigException with the error reply; the settings are then unchanged
    public List<String> set(List<String> pairs, SetContext context) {
        if (pairs.size() % 2 != 0) throw new ConfigException("syntax error");
        List<Directive<?>> directives = new ArrayList<>();
        Set<String> seen = new TreeSet<>();
        for (int i = 0; i < pairs.size(); i += 2)
            directives.add(requireSettable(pairs.get(i), seen, context));

        Map<String, Object> previousValues = values.snapshot();
        Map<String, String> changed = new LinkedHashMap<>();
        try {
            for (int i = 0; i < directives.size(); i++) {
                Directive<?> directive = directives.get(i);
                String name = ConfigTokenizer.toLowerCase(pairs.get(2 * i));
                Object value = parseForSet(directive, name, pairs.get(2 * i + 1));
                boolean hasChanged = !value.equals(values.put(directive.name(), value));
                if (hasChanged || directive.is(Trait.VOLATILE)) changed.put(directive.name(), name);
            }
        } catch (ConfigException rejection) {
            values.restore(previousValues);
            throw rejection;
        }
        notifyListeners(changed, previousValues);
        directives.forEach(directive -> explicitlySet.add(directive.name()));
        return changed.keySet().stream()
                .map(table::require)
                .filter(this::isSetButUnsupported)
                .map(Settings::unsupportedWarning)
                .toList();
    }

    /// Sets a directive on behalf of another command, such as `REPLICAOF` or `ACL SETUSER default`.
    /// Immutable directives may be set too. Change listeners are run.
    public void assign(String name, String... args) {
        Directive<?> directive = Directives.require(name);
        Map<String, Object> previousValues = values.snapshot();
        Object value = parse(directive, List.of(args));
        explicitlySet.add(name);
        if (!value.equals(values.put(name, value)))
            notifyListeners(Map.of(name, name), previousValues);
    }

    /// Registers a listener that runs once per `CONFIG SET` that changes any of these directives.
    /// If it throws [ConfigException#rejected], all directives are restored and it runs again to
    /// roll back.
    public void onChange(List<String> names, Consumer<Settings> listener) {
        names.forEach(Directives::require);
        listeners.add(new ChangeListener(new TreeSet<>(names), listener));
    }

    /// Calls `listener` now, and again whenever `CONFIG SET` [changes][#onChange] one of these
    /// directives.
    public void applyAndWatch(List<String> names, Consumer<Settings> listener) {
        listener.accept(this);
        onChange(names, listener);
    }

    /// Sets one directive from a configuration file line. The caller must call [#refresh] at the
    /// end.
    void load(Directive<?> directive, List<String> args, boolean repeated) {
        Object previous = value(directive.name());
        Object value = parse(directive, args);
        explicitlySet.add(directive.name());
        values.put(directive.name(), repeated ? directive.merge(previous, value) : value);
    }

    /// Returns the directives of the node's version.
    DirectiveTable directives() {
        return table;
    }

    void refresh() {
        applyVersionDefaults();
        network = NetworkSettings.of(values);
        server = ServerSettings.of(values);
        replication = ReplicationSettings.of(values);
        cluster = ClusterSettings.of(values);
        tls = TlsSettings.of(values);
        valueSettings = buildValueSettings();
        memory = MemorySettings.of(values);
        storage = StorageSettings.of(values);
    }

    /// Switches to the directives and defaults of the configured version, which is known only after
    /// the configuration has been read.
    private void applyVersionDefaults() {
        DirectiveTable versionTable = DirectiveTable.of(version());
        if (versionTable == table) return;
        table = versionTable;
        for (Directive<?> directive : versionTable.all()) {
            String name = directive.name();
            boolean isSet = explicitlySet.contains(name) || name.equals("dir");
            if (!isSet) values.put(name, directive.defaultValue());
        }
    }

    void userLines(List<UserLine> lines) {
        userLines = List.copyOf(lines);
    }

    /// Returns the users that the configuration declares.
    public List<UserLine> userLines() {
        return userLines;
    }

    /// Sets the source of the "user" lines for `CONFIG REWRITE`.
    public void setUserLinesSupplier(Supplier<List<DirectiveType.Line>> users) {
        userLinesSupplier = users;
    }

    /// Returns the `user` lines to write, or null to keep those in the file.
    @Nullable List<DirectiveType.Line> userLinesForRewrite() {
        return userLinesSupplier == null ? null : userLinesSupplier.get();
    }

    String format(Directive<?> directive) {
        return directive.format(value(directive.name()));
    }

    /// Returns whether the directive has a Hearsay-specific default and was never set explicitly.
    /// Writing such a value would override the default of a redis-server that reads the file.
    boolean usesHearsayDefault(Directive<?> directive) {
        return directive.is(Trait.CUSTOM_DEFAULT) && !explicitlySet.contains(directive.name());
    }

    List<DirectiveType.Line> configLinesFor(Directive<?> directive) {
        List<DirectiveType.Line> lines = directive.toConfigLines(value(directive.name()));
        if (!directive.is(Trait.CUSTOM_DEFAULT)) return lines;
        return lines.stream().map(line -> new DirectiveType.Line(line.text(), true)).toList();
    }

    /// Returns whether an unsupported directive has a non-default value.
    boolean isSetButUnsupported(Directive<?> directive) {
        return !directive.feature().isSupported()
                && !value(directive.name()).equals(directive.defaultValue());
    }

    static String unsupportedWarning(Directive<?> directive) {
        return "WARNING: '"
                + directive.name()
                + "' is accepted without effect: "
                + directive.feature().limitation()
                + ".";
    }

    @SuppressWarnings("TypeParameterUnusedInFormals")
    <V> V value(String name) {
        return values.value(name);
    }

    /// Returns the value of a yes/no directive. For occasional use; hot paths read the settings
    /// records.
    public boolean getBoolean(String name) {
        return values.getBoolean(name);
    }

    long getLong(String name) {
        return values.getLong(name);
    }

    int getInt(String name) {
        return values.getInt(name);
    }

    String getString(String name) {
        return values.getString(name);
    }

    ServerVersion version() {
        return values.version();
    }

    /// Returns whether the named directive exists and its value must be redacted.
    public boolean isSecret(String name) {
        Directive<?> directive = Directives.find(name);
        return directive != null && directive.is(Trait.SENSITIVE);
    }

    /// Returns the port that identifies the process: the client port or, if that is 0, the TLS
    /// port.
    public int mainPort() {
        return network.port() != 0 ? network.port() : tls.port();
    }

    /// Returns the cluster bus port.
    int busPort() {
        return ClusterSettings.busPort(values);
    }

    private Directive<?> requireSettable(String name, Set<String> seen, SetContext context) {
        Directive<?> directive = table.find(name);
        if (directive == null) {
            throw new ConfigException(
                    "Unknown option or number of arguments for CONFIG SET - '" + name + "'");
        }
        if (directive.is(Trait.IMMUTABLE)) throw configSetError(name, "can't set immutable config");
        if (directive.is(Trait.PROTECTED) && !maySetProtected(context))
            throw configSetError(name, "can't set protected config");
        if (directive.is(Trait.NOT_WHILE_LOADING) && context.loading())
            throw ConfigException.loading();
        if (!seen.add(ConfigTokenizer.toLowerCase(name)))
            throw configSetError(name, "duplicate parameter");
        return directive;
    }

    private boolean maySetProtected(SetContext context) {
        String allowed = getString("enable-protected-configs");
        return allowed.equals("yes") || (allowed.equals("local") && context.local());
    }

    private Object parseForSet(Directive<?> directive, String name, String text) {
        try {
            boolean multiArg = directive.type().isMultiArg();
            Object value =
                    parse(directive, multiArg ? ConfigTokenizer.splitOn(text, ' ') : List.of(text));
            boolean isNoOp =
                    value.equals(directive.defaultValue()) || value.equals(value(directive.name()));
            if (directive.feature().impliesUnimplemented() && !isNoOp)
                throw new ConfigException(directive.feature().limitation());
            return value;
        } catch (ConfigException reason) {
            throw configSetError(name, reason.text());
        }
    }

    private Object parse(Directive<?> directive, List<String> args) {
        Object value = directive.parse(args, value(directive.name()));
        if (!directive.name().equals("dir")) return value;
        try {
            return files.resolveDirectory(
                    DirectiveValues.resolvePath(getString("dir"), args.getFirst()));
        } catch (IOException error) {
            throw new ConfigException(
                    Optional.ofNullable(error.getMessage()).orElse("Input/output error"));
        }
    }

    /// @param changed maps each changed directive to the name that the client used for it
    private void notifyListeners(Map<String, String> changed, Map<String, Object> previousValues) {
        refresh();
        Set<ChangeListener> notified = new LinkedHashSet<>();
        for (Map.Entry<String, String> change : changed.entrySet()) {
            for (ChangeListener listener : listeners) {
                if (!listener.names.contains(change.getKey()) || !notified.add(listener)) continue;
                try {
                    listener.listener.accept(this);
                } catch (ConfigException rejection) {
                    values.restore(previousValues);
                    refresh();
                    notified.forEach(this::rollBack);
                    throw configSetError(change.getValue(), rejection.text());
                }
            }
        }
    }

    private void rollBack(ChangeListener listener) {
        try {
            listener.listener.accept(this);
        } catch (ConfigException _) {
            // The rejected value never took effect, so the listener still has the old one.
            return;
        }
    }

    private static ConfigException configSetError(String name, String reason) {
        return new ConfigException(
                "CONFIG SET failed (possibly related to argument '" + name + "') - " + reason);
    }

    private static boolean isPattern(String text) {
        return text.indexOf('*') >= 0 || text.indexOf('?') >= 0 || text.indexOf('[') >= 0;
    }

    private static boolean matches(String pattern, String name) {
        byte[] patternBytes = pattern.getBytes(ISO_8859_1);
        byte[] nameBytes = name.getBytes(ISO_8859_1);
        return Glob.matches(
                patternBytes, 0, patternBytes.length, nameBytes, 0, nameBytes.length, true);
    }

    private ValueSettings buildValueSettings() {
        listPackedThreshold.setDefaultRelative(
                server.version().has(Difference.LARGE_LIST_ELEMENTS_ARE_PLAIN));
        return new ValueSettings(
                getLong("hash-max-listpack-entries"),
                getLong("hash-max-listpack-value"),
                getInt("list-max-listpack-size"),
                getInt("list-compress-depth"),
                listPackedThreshold,
                getLong("set-max-intset-entries"),
                getLong("set-max-listpack-entries"),
                getLong("set-max-listpack-value"),
                getLong("zset-max-listpack-entries"),
                getLong("zset-max-listpack-value"),
                getLong("hll-sparse-max-bytes"),
                getLong("stream-node-max-entries"),
                getLong("stream-node-max-bytes"),
                version());
    }
}
