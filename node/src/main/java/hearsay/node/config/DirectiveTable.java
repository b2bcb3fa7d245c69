package hearsay.node.config;

import hearsay.node.version.ServerVersion;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The directives of one server version, plus Hearsay's own, indexed by name and alias.
final class DirectiveTable {

    private static final Map<ServerVersion, DirectiveTable> TABLES =
            new EnumMap<>(ServerVersion.class);

    static {
        for (ServerVersion version : ServerVersion.lines()) {
            var table = new DirectiveTable(NewerDirectives.of(version));
            for (ServerVersion each : ServerVersion.values())
                if (each.line() == version) TABLES.put(each, table);
        }
    }

    /// The defaults of the directives of all versions. Where they differ, the oldest wins.
    static final Map<String, Object> ALL_DEFAULTS = Collections.unmodifiableMap(collectDefaults());

    private final List<Directive<?>> all;
    private final Map<String, Directive<?>> byName = new LinkedHashMap<>();
    private final Map<String, Directive<?>> visible = new LinkedHashMap<>();

    private DirectiveTable(List<Directive<?>> all) {
        this.all = List.copyOf(all);
        for (Directive<?> directive : all) {
            byName.put(directive.name(), directive);
            if (!directive.alias().isEmpty()) byName.put(directive.alias(), directive);
            if (directive.is(Directive.Trait.HIDDEN)) continue;
            visible.put(directive.name(), directive);
            if (!directive.alias().isEmpty()) visible.put(directive.alias(), directive);
        }
    }

    static DirectiveTable of(ServerVersion version) {
        return Objects.requireNonNull(TABLES.get(version));
    }

    /// Returns all directives, in the order of `CONFIG GET *`.
    List<Directive<?>> all() {
        return all;
    }

    /// Returns the directive with this name or alias, ignoring case, or null if there is none.
    @Nullable Directive<?> find(String name) {
        return byName.get(ConfigTokenizer.toLowerCase(name));
    }

    Directive<?> require(String name) {
        Directive<?> directive = find(name);
        if (directive == null) throw new AssertionError("unknown directive " + name);
        return directive;
    }

    /// Returns the directives by every name and alias that a pattern may match, in table order.
    Map<String, Directive<?>> visible() {
        return Collections.unmodifiableMap(visible);
    }

    /// Returns the directive with this name from the oldest version that has it, or null.
    static @Nullable Directive<?> findInAnyVersion(String name) {
        for (DirectiveTable table : TABLES.values()) {
            Directive<?> directive = table.find(name);
            if (directive != null) return directive;
        }
        return null;
    }

    /// Returns the directive with this name from the newest version that has it, or null.
    static @Nullable Directive<?> findInNewestVersion(String name) {
        for (ServerVersion version : ServerVersion.lines().reversed()) {
            Directive<?> directive = of(version).find(name);
            if (directive != null) return directive;
        }
        return null;
    }

    /// Returns whether the directive is missing from Redis 7.2 but exists in a newer version.
    static boolean isNewerThanDefault(String name) {
        return of(ServerVersion.DEFAULT).find(name) == null && findInAnyVersion(name) != null;
    }

    /// Returns whether the given version accepts the directive in its configuration file.
    static boolean isKnown(String name, ServerVersion version) {
        return of(version).find(name) != null || NewerDirectives.isRemoved(name, version);
    }

    private static Map<String, Object> collectDefaults() {
        Map<String, Object> defaults = new LinkedHashMap<>();
        for (DirectiveTable table : TABLES.values()) {
            for (Directive<?> directive : table.all) {
                defaults.putIfAbsent(directive.name(), directive.defaultValue());
            }
        }
        return defaults;
    }

    /// Returns the versions that have this directive, such as `valkey-8.0, valkey-9.0`.
    static String versionsWith(String name) {
        return ServerVersion.lines().stream()
                .filter(version -> of(version).find(name) != null)
                .map(ServerVersion::lineId)
                .collect(Collectors.joining(", "));
    }
}
