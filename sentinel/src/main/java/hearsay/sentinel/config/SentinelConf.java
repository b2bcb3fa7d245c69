package hearsay.sentinel.config;

import hearsay.node.config.ByteStrings;
import hearsay.node.config.DirectiveLine;
import hearsay.node.config.FatalErrors;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import hearsay.sentinel.member.SentinelMachine;
import hearsay.sentinel.member.SentinelSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/// Parses the `sentinel` directives of sentinel.conf into a Sentinel's initial settings.
///
/// The lines may be in any order. Directives about the Sentinel itself are read first, then the
/// `monitor` lines, then the other per-master directives.
///
/// Source: Redis' sentinel.conf; the error messages are Redis'.
public final class SentinelConf {

    private static final Set<String> GLOBAL_DIRECTIVES =
            new TreeSet<>(
                    List.of(
                            "announce-ip",
                            "announce-port",
                            "deny-scripts-reconfig",
                            "sentinel-user",
                            "sentinel-pass",
                            "current-epoch",
                            "myid",
                            "resolve-hostnames",
                            "announce-hostnames"));

    /// UTF-8 is required because a Sentinel rewrites the file and sends these values to others.
    private static final String NOT_UTF_8_ERROR =
            "The line is not valid UTF-8: save the file as UTF-8.";

    /// Thrown for an invalid line.
    static final class InvalidDirectiveException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InvalidDirectiveException(String reason) {
            super(reason, null, false, false);
        }

        String reason() {
            return String.valueOf(getMessage());
        }
    }

    private SentinelConf() {}

    /// @param config the result of [RedisConf#readSentinel]
    /// @param machine resolves host names and checks whether files are executable
    /// @throws hearsay.node.config.ConfigException with the fatal message to print: the line, its
    ///   number, its location and the error
    public static SentinelSettings read(LoadedConfig config, SentinelMachine machine) {
        var globalLines = new ArrayList<DirectiveLine>();
        var monitorLines = new ArrayList<DirectiveLine>();
        var masterLines = new ArrayList<DirectiveLine>();
        for (var line : config.sentinel()) {
            var name = line.words().get(1).toLowerCase(Locale.ROOT);
            if (name.equals("monitor")) monitorLines.add(line);
            else if (GLOBAL_DIRECTIVES.contains(name)) globalLines.add(line);
            else masterLines.add(line);
        }
        var globals = new GlobalDirectives(baseSettings(config));
        for (var line : globalLines) read(line, () -> globals.parse(decodeArgs(line)));
        var masters = new MasterDirectives(globals, machine, config.settings().server().version());
        for (var line : monitorLines) read(line, () -> masters.parseMonitor(decodeArgs(line)));
        for (var line : masterLines) read(line, () -> masters.parse(decodeArgs(line)));
        return globals.settings().withMonitored(masters.toSettings());
    }

    private static SentinelSettings baseSettings(LoadedConfig config) {
        var network = config.settings().network();
        var tls = config.settings().tls();
        var password = network.requirepass();
        return SentinelSettings.DEFAULT
                .withPort(tls.replication() && tls.port() != 0 ? tls.port() : network.port())
                .withRequirePass(password.isEmpty() ? null : ByteStrings.toText(password))
                .withLogLevel(config.settings().server().loglevel());
    }

    private static List<String> decodeArgs(DirectiveLine line) {
        return line.words().stream().skip(1).map(ByteStrings::toText).toList();
    }

    private static void read(DirectiveLine line, Runnable parser) {
        try {
            if (!line.words().stream().allMatch(ByteStrings::isUtf8))
                throw new InvalidDirectiveException(NOT_UTF_8_ERROR);
            parser.run();
        } catch (InvalidDirectiveException error) {
            throw FatalErrors.of(line, error.reason());
        }
    }

    /// Parses like C's atoi: returns the leading number, or 0 if there is none.
    static int parseInt(String arg) {
        return (int) parseEpoch(arg);
    }

    /// Parses like C's strtol, which gives the nearest long for a number that is out of range.
    static long parseEpoch(String arg) {
        int end = arg.startsWith("-") ? 1 : 0;
        while (end < arg.length() && Character.isDigit(arg.charAt(end))) end++;
        var digits = arg.substring(0, end);
        if (digits.isEmpty() || digits.equals("-")) return 0;
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException _) {
            return digits.startsWith("-") ? Long.MIN_VALUE : Long.MAX_VALUE;
        }
    }

    static boolean parseYesNo(String arg, String error) {
        return switch (arg.toLowerCase(Locale.ROOT)) {
            case "yes" -> true;
            case "no" -> false;
            default -> throw new InvalidDirectiveException(error);
        };
    }
}
