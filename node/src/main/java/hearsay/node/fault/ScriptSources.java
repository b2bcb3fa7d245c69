package hearsay.node.fault;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.resp.Arguments;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// The scripts and function libraries that have passed through a proxy. Their text shows whether an
/// error that looks like the server's refusal could have come from the script instead.
public final class ScriptSources {

    /// Limit for all sources. Further ones stay unknown.
    private static final long MAX_BYTES = 32 << 20;

    private final Map<String, String> scriptsBySha = new HashMap<>(); // order does not matter
    private final Set<String> libraries = new LinkedHashSet<>();
    private long bytes;

    /// Remembers the source in a request, if it has one.
    void remember(String command, Arguments request) {
        int last = request.count() - 1;
        switch (command) {
            case "eval", "eval_ro" -> {
                if (last >= 1) rememberScript(request.bytes(1));
            }
            case "script|load" -> rememberScript(request.bytes(last));
            case "function|load" -> {
                if (bytes < MAX_BYTES && libraries.add(textOf(request, last)))
                    bytes += request.length(last);
            }
            default -> {}
        }
    }

    private void rememberScript(byte[] source) {
        if (bytes >= MAX_BYTES) return;
        scriptsBySha.computeIfAbsent(
                sha1(source),
                sha -> {
                    bytes += sha.length() + source.length;
                    return new String(source, ISO_8859_1);
                });
    }

    /// Returns the sources that a call may run; empty if they are unknown.
    List<String> of(String command, Arguments request) {
        if (command.startsWith("fcall")) return List.copyOf(libraries);
        if (!command.startsWith("evalsha")) return List.of(textOf(request, 1));
        var source = scriptsBySha.get(request.text(1).toLowerCase(Locale.ROOT));
        return source == null ? List.of() : List.of(source);
    }

    static String textOf(Arguments request, int index) {
        return new String(
                request.buffer(), request.offset(index), request.length(index), ISO_8859_1);
    }

    static String sha1(byte[] source) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(source));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JVM has SHA-1", missing);
        }
    }
}
