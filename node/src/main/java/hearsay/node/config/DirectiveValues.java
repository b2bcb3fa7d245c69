package hearsay.node.config;

import hearsay.node.resp.ReplyCache;
import hearsay.node.version.ServerVersion;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The value of every directive by name, with typed accessors.
final class DirectiveValues {

    private final Map<String, Object> values = new LinkedHashMap<>();
    final ReplyCache replyCache = new ReplyCache();

    /// @return the previous value
    @Nullable Object put(String name, Object value) {
        replyCache.clear();
        return values.put(name, value);
    }

    Map<String, Object> snapshot() {
        return Map.copyOf(values);
    }

    void restore(Map<String, Object> previous) {
        replyCache.clear();
        values.putAll(previous);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    <V> V value(String name) {
        Object value = values.get(name);
        if (value == null) throw new AssertionError("unknown directive " + name);
        return (V) value;
    }

    boolean getBoolean(String name) {
        return this.<Boolean>value(name);
    }

    long getLong(String name) {
        return this.<Long>value(name);
    }

    int getInt(String name) {
        return Math.toIntExact(this.<Number>value(name).longValue());
    }

    String getString(String name) {
        return value(name);
    }

    ServerVersion version() {
        return ServerVersion.fromId(getString("hearsay-version")).orElseThrow();
    }

    /// Returns the absolute path of the file that a directive names.
    String filePath(String name) {
        return resolvePath(getString("dir"), getString(name));
    }

    /// Resolves a path against a directory.
    static String resolvePath(String directory, String path) {
        if (path.startsWith("/")) return path;
        return directory.endsWith("/") ? directory + path : directory + "/" + path;
    }
}
