package hearsay.node.dispatch;

import hearsay.node.parts.NodeComponents;
import hearsay.node.resp.Arguments;
import hearsay.node.version.ServerVersion;
import hearsay.node.version.Since;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// A row of a command table: a command's metadata and its handler.
///
/// Names are upper case in the tables and lower case in every reply.
public final class Command {

    /// Executes a command. Client errors are thrown as [CommandError].
    @FunctionalInterface
    public interface Handler {
        void handle(Call call);
    }

    /// Visits the positions of a request's keys.
    @FunctionalInterface
    public interface KeyFinder {
        void forEachKey(Arguments request, IntConsumer visitor);
    }

    /// Computes per-request flags, for commands whose flags depend on their arguments.
    @FunctionalInterface
    public interface FlagFinder {
        /// @return the flags, or null to use the command's own
        @Nullable Set<Flag> flags(NodeComponents components, Arguments request);
    }

    private record Revision(
            Since since,
            int arity,
            Set<Flag> addedFlags,
            Set<Flag> removedFlags,
            List<KeySpec> keySpecs) {}

    private static final long WRITE = Flag.WRITE.bit();
    private static final long RUNS_QUEUED = Flag.RUNS_QUEUED.bit();

    private final String name;
    private final String fullName;
    private final int arity;
    private final Set<Flag> flags;
    private final long flagBits;
    private final List<KeySpec> keySpecs;
    private final Handler handler;
    private final List<Command> subcommands;
    private int singleKeyIndex;
    private @Nullable KeyFinder keyFinder;
    private @Nullable FlagFinder flagFinder;
    private int number;
    private String group = "";
    private Set<String> categories = Set.of();
    private Since since = Since.ALWAYS;

    /// Changes to the arity, flags or key specifications in later versions.
    private List<Revision> revisions = List.of();

    /// Argument keywords newer than Redis 7.2, with the versions that introduced them.
    private Map<String, Since> versionedKeywords = Map.of();

    private Command(
            String container,
            String name,
            int arity,
            Set<Flag> flags,
            List<KeySpec> keySpecs,
            Handler handler,
            List<Command> subcommands) {
        this.name = name;
        this.fullName =
                (container.isEmpty() ? name : container + "|" + name).toLowerCase(Locale.ROOT);
        this.arity = arity;
        this.flags = flags;
        this.flagBits = toFlagBits(flags, keySpecs);
        this.keySpecs = keySpecs;
        this.handler = handler;
        this.subcommands = subcommands;
        this.singleKeyIndex = singleKeyIndex(keySpecs);
    }

    /// Creates a table row.
    ///
    /// @param arity number of arguments including the name; `-n` means at least `n`
    /// @param flags names of [Flag]s, separated by spaces
    /// @param keys see [KeySpec]
    public static Command command(
            String name, int arity, String flags, String keys, Handler handler) {
        return new Command(
                "", name, arity, parseFlags(flags), KeySpec.parseAll(keys), handler, List.of());
    }

    /// Creates a container command, whose first argument selects a subcommand.
    public static Command container(String name, int arity, String flags, Command... subcommands) {
        Handler failingHandler =
                _ -> {
                    throw new IllegalStateException(name + " without a subcommand");
                };
        return container(name, arity, flags, failingHandler, subcommands);
    }

    /// Creates a container command that can also run without a subcommand.
    public static Command container(
            String name, int arity, String flags, Handler defaultHandler, Command... subcommands) {
        var parsed = parseFlags(flags);
        var qualified = new ArrayList<Command>();
        for (var sub : subcommands) qualified.add(sub.copyFor(name, parsed));
        return new Command(
                "", name, arity, parsed, List.of(), defaultHandler, List.copyOf(qualified));
    }

    /// Returns a copy as a subcommand of `container`. It inherits the container's Hearsay-specific
    /// flags.
    private Command copyFor(String container, Set<Flag> containerFlags) {
        var merged = EnumSet.noneOf(Flag.class);
        merged.addAll(flags);
        for (var flag : containerFlags) if (flag.isHearsaySpecific()) merged.add(flag);
        var copy =
                new Command(
                        container,
                        name,
                        arity,
                        java.util.Collections.unmodifiableSet(merged),
                        keySpecs,
                        handler,
                        subcommands);
        copy.categories = categories;
        copy.revisions = revisions;
        copy.since = since;
        copy.versionedKeywords = versionedKeywords;
        return copy;
    }

    /// Returns this command with only the subcommands that have the given flag.
    public Command filterSubcommands(Flag flag) {
        return withSubcommands(subcommands.stream().filter(sub -> sub.is(flag)).toList());
    }

    /// Returns this command with the subcommands, flags and keys it has in the given version.
    Command copyFor(ServerVersion version) {
        var result =
                withSubcommands(
                        subcommands.stream()
                                .filter(sub -> sub.since.isSupportedBy(version))
                                .map(sub -> sub.copyFor(version))
                                .toList());
        for (var revision : revisions) {
            if (revision.since.isSupportedBy(version)) result = result.revise(revision);
        }
        return result;
    }

    private Command revise(Revision revision) {
        var merged = EnumSet.noneOf(Flag.class);
        merged.addAll(flags);
        merged.addAll(revision.addedFlags);
        merged.removeAll(revision.removedFlags);
        return copy(
                        revision.arity,
                        java.util.Collections.unmodifiableSet(merged),
                        revision.keySpecs,
                        subcommands)
                .categorize(group, "");
    }

    private Command withSubcommands(List<Command> keptSubcommands) {
        return keptSubcommands.equals(subcommands)
                ? this
                : copy(arity, flags, keySpecs, keptSubcommands);
    }

    private Command copy(
            int newArity,
            Set<Flag> newFlags,
            List<KeySpec> newKeys,
            List<Command> keptSubcommands) {
        String container = fullName.substring(0, Math.max(0, fullName.indexOf('|')));
        var copy =
                new Command(container, name, newArity, newFlags, newKeys, handler, keptSubcommands);
        copy.categories = categories;
        copy.group = group;
        copy.number = number;
        if (keyFinder != null) copy.withKeyFinder(keyFinder);
        copy.flagFinder = flagFinder;
        copy.revisions = revisions;
        copy.since = since;
        copy.versionedKeywords = versionedKeywords;
        return copy;
    }

    /// Sets the group and the ACL categories: the given ones plus those implied by the flags.
    Command categorize(String group, String explicitCategories) {
        this.group = group;
        var merged = new java.util.TreeSet<String>(categories);
        for (var category : explicitCategories.split(" ")) {
            if (!category.isBlank()) merged.add(category.toLowerCase(Locale.ROOT));
        }
        if (is(Flag.WRITE)) merged.add("write");
        if (is(Flag.READONLY) && !merged.contains("scripting")) merged.add("read");
        if (is(Flag.ADMIN)) merged.addAll(List.of("admin", "dangerous"));
        if (is(Flag.PUBSUB)) merged.add("pubsub");
        if (is(Flag.BLOCKING)) merged.add("blocking");
        merged.add(is(Flag.FAST) ? "fast" : "slow");
        categories = java.util.Collections.unmodifiableSortedSet(merged);
        return this;
    }

    /// Returns the command's index among all commands and subcommands, which is the same in every
    /// table.
    public int number() {
        return number;
    }

    public void number(int newNumber) {
        number = newNumber;
    }

    /// Sets a custom key finder, for commands whose key specifications are only approximate.
    public Command withKeyFinder(KeyFinder finder) {
        keyFinder = finder;
        singleKeyIndex = -1;
        return this;
    }

    /// Sets a finder for per-request flags, which the admission checks use.
    public Command withFlagFinder(FlagFinder finder) {
        flagFinder = finder;
        return this;
    }

    /// Returns this command with the flags of the given request, for the admission checks.
    Command forRequest(NodeComponents components, Arguments request) {
        if (flagFinder == null) return this;
        var requestFlags = flagFinder.flags(components, request);
        if (requestFlags == null) return this;
        var copy = new Command("", name, arity, requestFlags, keySpecs, handler, subcommands);
        if (keyFinder != null) copy.withKeyFinder(keyFinder);
        copy.number = number;
        return copy;
    }

    @Nullable KeyFinder keyFinder() {
        return keyFinder;
    }

    /// Adds ACL categories specific to this command.
    public Command acl(String names) {
        var merged = new java.util.TreeSet<String>(categories);
        for (var category : names.split(" ")) merged.add(category.toLowerCase(Locale.ROOT));
        categories = merged;
        return this;
    }

    /// Sets the Redis and Valkey versions that introduced this command; `-` means never. By default
    /// a command exists since Redis 7.2.
    public Command since(String redis, String valkey) {
        since = new Since(redis, valkey);
        return this;
    }

    /// Sets the versions that introduced argument keywords such as `IFEQ`. The handler tests for
    /// them with [Call#isSupportedKeyword].
    ///
    /// @param words the keywords, separated by spaces
    public Command keywordsSince(String words, String redis, String valkey) {
        var merged = new java.util.TreeMap<>(versionedKeywords);
        for (var keyword : words.split(" ", -1)) merged.put(keyword, new Since(redis, valkey));
        versionedKeywords = java.util.Collections.unmodifiableSortedMap(merged);
        return this;
    }

    /// Adds flags that the command has from the given versions on. Not supported for subcommands.
    public Command flagsSince(String names, String redis, String valkey) {
        return add(
                new Revision(
                        new Since(redis, valkey), arity, parseFlags(names), Set.of(), keySpecs));
    }

    /// Sets flags that the command no longer has from the given versions on.
    public Command flagsRemovedSince(String names, String redis, String valkey) {
        return add(
                new Revision(
                        new Since(redis, valkey), arity, Set.of(), parseFlags(names), keySpecs));
    }

    /// Sets the key specifications that the command has from the given versions on.
    public Command keysSince(String keys, String redis, String valkey) {
        return add(
                new Revision(
                        new Since(redis, valkey),
                        arity,
                        Set.of(),
                        Set.of(),
                        KeySpec.parseAll(keys)));
    }

    /// Sets the arity that the command has from the given versions on.
    public Command aritySince(int newArity, String redis, String valkey) {
        return add(new Revision(new Since(redis, valkey), newArity, Set.of(), Set.of(), keySpecs));
    }

    private Command add(Revision revision) {
        var merged = new ArrayList<>(revisions);
        merged.add(revision);
        revisions = List.copyOf(merged);
        return this;
    }

    /// Returns the versions that introduced this command.
    public Since since() {
        return since;
    }

    /// Returns the argument keywords that are newer than Redis 7.2.
    public Map<String, Since> versionedKeywords() {
        return versionedKeywords;
    }

    public String name() {
        return name;
    }

    /// Returns the name for display, such as `CLIENT LIST`.
    String displayName() {
        return fullName.replace('|', ' ').toUpperCase(Locale.ROOT);
    }

    /// Returns the lower-case name including the container, such as `client|list`.
    public String fullName() {
        return fullName;
    }

    public int arity() {
        return arity;
    }

    public Set<Flag> flags() {
        return flags;
    }

    public String group() {
        return group;
    }

    /// Returns the sorted names of the ACL categories, without the `@`.
    public Set<String> categories() {
        return categories;
    }

    public List<KeySpec> keySpecs() {
        return keySpecs;
    }

    public List<Command> subcommands() {
        return subcommands;
    }

    public boolean isContainer() {
        return !subcommands.isEmpty();
    }

    public boolean is(Flag flag) {
        return (flagBits & flag.bit()) != 0;
    }

    boolean isWrite() {
        return (flagBits & WRITE) != 0;
    }

    public boolean acceptsArgCount(int words) {
        return arity >= 0 ? words == arity : words >= -arity;
    }

    long flagBits() {
        return flagBits;
    }

    boolean isExec() {
        return (flagBits & RUNS_QUEUED) != 0;
    }

    public Handler handler() {
        return handler;
    }

    /// Returns the subcommand named by argument 1, ignoring case, or null.
    public @Nullable Command subcommand(Arguments request) {
        for (var sub : subcommands) {
            if (request.equalsIgnoreCase(1, sub.name)) return sub;
        }
        return null;
    }

    /// Returns the position of the command's only key, 0 if it never has keys, or -1 if the key
    /// specifications must be evaluated.
    public int singleKeyIndex() {
        return singleKeyIndex;
    }

    boolean hasKeys() {
        return singleKeyIndex != 0;
    }

    /// Visits the positions of all arguments that determine routing: keys and shard channels.
    public void forEachKey(Arguments request, IntConsumer visitor) {
        if (keyFinder != null) {
            keyFinder.forEachKey(request, visitor);
            return;
        }
        for (var spec : keySpecs) spec.forEachKey(request, visitor);
    }

    private static int singleKeyIndex(List<KeySpec> specs) {
        if (specs.isEmpty()) return 0;
        if (specs.size() > 1) return -1;
        var spec = specs.getFirst();
        return spec.begin() instanceof KeySpec.Begin.Index(int position)
                        && spec.find() instanceof KeySpec.Find.Range(int last, int _, int _)
                        && last == 0
                ? position
                : -1;
    }

    private static long toFlagBits(Set<Flag> flags, List<KeySpec> keySpecs) {
        long bits = 0;
        for (var flag : flags) bits |= flag.bit();
        boolean isKeylessWrite = (bits & WRITE) != 0 && keySpecs.isEmpty();
        return isKeylessWrite ? bits | Flag.ACCESSES_ALL_KEYS.bit() : bits;
    }

    private static Set<Flag> parseFlags(String flags) {
        var set = EnumSet.noneOf(Flag.class);
        for (var flag : flags.split(" ")) {
            if (!flag.isBlank()) set.add(Flag.valueOf(flag));
        }
        return java.util.Collections.unmodifiableSet(set);
    }

    @Override
    public String toString() {
        return fullName;
    }
}
