package hearsay.node.dispatch;

import hearsay.node.resp.Arguments;
import java.util.ArrayList;
import java.util.List;

/// Finds the keys of a request, as reported by COMMAND GETKEYS and GETKEYSANDFLAGS.
public final class RequestKeys {

    /// @param index the key's argument index
    /// @param flags flag names as in a [KeySpec]
    public record Key(int index, List<String> flags) {}

    private RequestKeys() {}

    /// @throws CommandError if the arguments are invalid for the command
    public static List<Key> of(Command command, Arguments request) {
        var keys = find(command, request);
        if (!keys.isEmpty() || command.is(Flag.NO_MANDATORY_KEYS)) return keys;
        throw new CommandError("ERR Invalid arguments specified for command");
    }

    /// Returns the request's keys, or none if the arguments are invalid, which the command itself
    /// reports.
    static List<Key> find(Command command, Arguments request) {
        var keys = new ArrayList<Key>();
        var finder = command.keyFinder();
        if (finder != null && isIncomplete(command, request)) {
            var flags = command.keySpecs().getFirst().flags();
            finder.forEachKey(request, index -> keys.add(new Key(index, flags)));
            return keys;
        }
        boolean valid = true;
        for (var spec : command.keySpecs()) {
            if (!spec.isKey() || spec.find() instanceof KeySpec.Find.Unknown) continue;
            var flags = keyFlags(command, spec, request);
            boolean matched = spec.forEachKey(request, index -> keys.add(new Key(index, flags)));
            // Keyword-based keys are optional; all others are required.
            valid &=
                    matched
                            || spec.begin() instanceof KeySpec.Begin.Keyword
                            || spec.find() instanceof KeySpec.Find.SortStore;
        }
        return valid ? keys : List.of();
    }

    /// Returns whether the request matches an INCOMPLETE specification, so that the command's own
    /// key finder is needed.
    private static boolean isIncomplete(Command command, Arguments request) {
        for (var spec : command.keySpecs()) {
            if (spec.has("INCOMPLETE") && spec.forEachKey(request, _ -> {})) return true;
        }
        return false;
    }

    private static List<String> keyFlags(Command command, KeySpec spec, Arguments request) {
        return switch (command.name()) {
            case "SET" -> setFlags(request);
            case "BITFIELD" -> bitFieldFlags(request);
            default -> spec.flags();
        };
    }

    /// SET reads the key only with the GET option.
    private static List<String> setFlags(Arguments request) {
        for (int i = 3; i < request.count(); i++) {
            if (request.equalsIgnoreCase(i, "GET")) return List.of("RW", "ACCESS", "UPDATE");
        }
        return List.of("OW", "UPDATE");
    }

    /// BITFIELD is read-only if all its operations are GETs.
    private static List<String> bitFieldFlags(Arguments request) {
        for (int i = 2; i < request.count(); ) {
            int remaining = request.count() - i - 1;
            if (request.equalsIgnoreCase(i, "GET") && remaining >= 2) i += 3;
            else if (request.equalsIgnoreCase(i, "OVERFLOW") && remaining >= 1) i += 2;
            else return List.of("RW", "ACCESS", "UPDATE");
        }
        return List.of("RO", "ACCESS");
    }
}
