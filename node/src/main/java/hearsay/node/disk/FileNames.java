package hearsay.node.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/// Converts between paths and file names as byte strings (one character per byte), which is how the
/// operating system and redis.conf treat them.
///
/// `Path.of(text)` depends on the locale. Under `LC_ALL=C`, as in containers, cron and systemd, it
/// rejects all non-ASCII characters, and the JVM reports a working directory with question marks. A
/// `file:` URI escapes each byte, such as `%C3`, and a [Path] created from it preserves the bytes
/// in any locale.
public final class FileNames {

    /// Linux link to the real working directory, whose name the JVM may have garbled.
    private static final Path PROC_SELF_CWD = Path.of("/proc/self/cwd");

    private static final String UNESCAPED_CHARS =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789/._-~";

    private FileNames() {}

    /// Returns the path for a byte-string name.
    ///
    /// @param name absolute, or relative to the working directory
    public static Path toPath(String name) {
        if (!name.startsWith("/")) return toPath(of(workingDirectory()) + "/" + name);
        if (isAscii(name)) return Path.of(name);
        var uri = new StringBuilder("file://");
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (UNESCAPED_CHARS.indexOf(c) >= 0) uri.append(c);
            else uri.append('%').append(hexDigit(c >> 4)).append(hexDigit(c));
        }
        return Path.of(URI.create(uri.toString()));
    }

    private static boolean isAscii(String name) {
        for (int i = 0; i < name.length(); i++) if (name.charAt(i) >= 128) return false;
        return true;
    }

    /// Returns the absolute name of a file as a byte string, without a trailing slash.
    public static String of(Path path) {
        var escaped = path.toUri().getRawPath();
        var name = new ByteArrayOutputStream(escaped.length());
        for (int i = 0; i < escaped.length(); i++) {
            if (escaped.charAt(i) == '%') {
                name.write(Integer.parseInt(escaped, i + 1, i + 3, 16));
                i += 2;
            } else {
                name.write(escaped.charAt(i));
            }
        }
        var text = name.toString(ISO_8859_1);
        return text.length() > 1 && text.endsWith("/")
                ? text.substring(0, text.length() - 1)
                : text;
    }

    /// Returns the process's working directory.
    public static Path workingDirectory() {
        try {
            if (Files.exists(PROC_SELF_CWD)) return PROC_SELF_CWD.toRealPath();
        } catch (IOException _) {
            // The directory has been deleted, so fall back to the name that the JVM knows.
            return Path.of("").toAbsolutePath();
        }
        return Path.of("").toAbsolutePath();
    }

    private static char hexDigit(int digit) {
        return Character.toUpperCase(Character.forDigit(digit & 15, 16));
    }
}
