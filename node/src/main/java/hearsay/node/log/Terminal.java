package hearsay.node.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.config.ByteStrings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Byte-exact access to command-line arguments and standard error.
///
/// Java converts both through the locale. Without one (`LC_ALL=C`), `grün` becomes `gr??n`, which
/// is a different password or file name.
public final class Terminal {

    /// The original arguments on Linux, each terminated by a NUL byte.
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private Terminal() {}

    /// Returns the arguments of `main` as byte strings. Where the system does not expose them
    /// (macOS), Java's decoding is correct, because the locale there is always UTF-8.
    public static List<String> rawArguments(String[] arguments) {
        var decoded = Arrays.stream(arguments).map(ByteStrings::of).toList();
        try {
            if (!Files.isReadable(COMMAND_LINE)) return decoded;
            var raw = split(Files.readAllBytes(COMMAND_LINE));
            var trailingArgs = raw.subList(raw.size() - arguments.length, raw.size());
            return matches(trailingArgs, arguments) ? List.copyOf(trailingArgs) : decoded;
        } catch (IOException | IllegalArgumentException _) {
            return decoded;
        }
    }

    /// Writes a line to standard error.
    ///
    /// @param line a byte string
    public static void println(String line) {
        var bytes = (line + "\n").getBytes(ISO_8859_1);
        System.err.write(bytes, 0, bytes.length);
        System.err.flush();
    }

    private static List<String> split(byte[] commandLine) {
        var args = new ArrayList<String>();
        int start = 0;
        for (int i = 0; i < commandLine.length; i++) {
            if (commandLine[i] != 0) continue;
            args.add(new String(commandLine, start, i - start, ISO_8859_1));
            start = i + 1;
        }
        return args;
    }

    /// Returns whether the command line matches the arguments of `main`, rather than, for example,
    /// those of an enclosing test runner.
    private static boolean matches(List<String> raw, String[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            if (!asciiPart(raw.get(i)).equals(asciiPart(arguments[i]))) return false;
        }
        return true;
    }

    /// Returns the locale-independent part of an argument. Question marks are dropped too, because
    /// they may be replacement characters.
    private static String asciiPart(String arg) {
        return arg.replaceAll("[^\\x00-\\x7f]|\\?", "");
    }
}
