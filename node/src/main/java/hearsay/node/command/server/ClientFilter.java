package hearsay.node.command.server;

import hearsay.gossip.version.Difference;
import hearsay.node.config.ByteStrings;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.dispatch.IntegerArguments;
import hearsay.node.server.Session;
import hearsay.node.server.SessionFlags;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The filters of CLIENT KILL, and of CLIENT LIST in newer Valkey versions. A client must match all
/// of them. If a filter is given twice, the last one wins.
///
/// Source: Redis documentation of CLIENT KILL, and the replies of valkey-server 9.0.3.
final class ClientFilter {

    /// The filters of Redis 7.2's CLIENT KILL, which every version has.
    private static final List<String> BASE_FILTERS =
            List.of("ID", "TYPE", "ADDR", "LADDR", "USER", "SKIPME");

    /// The letters of the capabilities that a client can announce with CLIENT CAPA.
    private static final String CAPABILITIES = "r";

    private static final String NEGATION_PREFIX = "NOT-";

    private final Call call;
    private final Map<String, Predicate<Session>> conditions = new TreeMap<>();
    private final Map<String, Collection<Long>> ids = new TreeMap<>();
    private boolean skipMe;

    private ClientFilter(Call call, boolean skipMe) {
        this.call = call;
        this.skipMe = skipMe;
    }

    /// Parses the filter and value pairs that start at argument `firstIndex`.
    ///
    /// @param skipMe the default of SKIPME: whether to exclude the calling client
    static ClientFilter parse(Call call, int firstIndex, boolean skipMe) {
        var filter = new ClientFilter(call, skipMe);
        for (int i = firstIndex; i < call.argCount(); ) i = filter.add(i);
        return filter;
    }

    /// Returns all clients that match the filters.
    List<Session> matchingClients() {
        return call.server().sessions().all().stream()
                .filter(session -> !skipMe || session != call.session())
                .filter(session ->
                        conditions.values().stream().allMatch(condition -> condition.test(session)))
                .toList();
    }

    /// Parses the filter at argument `index` and returns the index of the next one.
    private int add(int index) {
        var name = call.text(index).toUpperCase(Locale.ROOT);
        if (index + 1 == call.argCount() || !isSupported(call, index, name))
            throw CommandError.syntax();
        boolean isNegated = name.startsWith(NEGATION_PREFIX);
        var baseName = isNegated ? name.substring(NEGATION_PREFIX.length()) : name;
        if (baseName.equals("SKIPME")) {
            skipMe = call.is(index + 1, "YES");
            if (!skipMe && !call.is(index + 1, "NO")) throw CommandError.syntax();
            return index + 2;
        }
        boolean hasIds = baseName.equals("ID");
        int next = hasIds ? readIds(name, index + 1) : index + 2;
        var condition = hasIds ? idPredicate(name) : parseCondition(name, baseName, index + 1);
        conditions.put(name, isNegated ? condition.negate() : condition);
        return next;
    }

    /// Returns the error for an unknown filter, and logs which version supports it.
    static CommandError unknown(Call call, int index) {
        isSupported(call, index, call.text(index).toUpperCase(Locale.ROOT));
        return CommandError.syntax();
    }

    private static boolean isSupported(Call call, int index, String name) {
        return isVersionGated(call.command(), name)
                ? call.isSupportedKeyword(index, name)
                : BASE_FILTERS.contains(name);
    }

    private static boolean isVersionGated(Command command, String name) {
        return command.versionedKeywords().containsKey(name);
    }

    private Predicate<Session> idPredicate(String name) {
        var wanted = ids.get(name);
        return session -> wanted != null && wanted.contains(session.id());
    }

    private int readIds(String name, int index) {
        boolean acceptsMultiple = call.version().has(Difference.CLIENT_FILTER_MULTIPLE_IDS);
        var wanted = ids.computeIfAbsent(name, _ -> new TreeSet<>());
        if (!acceptsMultiple) wanted.clear();
        int next = index;
        while (next < call.argCount() && (next == index || acceptsMultiple)) {
            long id = IntegerArguments.parseOr(call.args(), next, Long.MIN_VALUE);
            boolean isNumber = id != Long.MIN_VALUE;
            if (!isNumber && acceptsMultiple) break;
            if (id < 1) throw new CommandError("ERR client-id should be greater than 0");
            wanted.add(id);
            next++;
        }
        if (next == index) throw CommandError.syntax();
        return next;
    }

    private Predicate<Session> parseCondition(String name, String baseName, int index) {
        var value = call.text(index);
        return switch (baseName) {
            case "TYPE" -> {
                var kind = ClientCommands.parseClientKind(call, index);
                yield session -> ClientCommands.isOfKind(session, kind);
            }
            case "ADDR" -> session -> value.equals(session.link().remoteAddress());
            case "LADDR" -> session -> value.equals(session.link().localAddress());
            case "IP" -> session -> value.equals(host(session));
            case "USER" -> {
                var user =
                        call.server()
                                .authenticator()
                                .users()
                                .find(ByteStrings.of(call.bytes(index)));
                if (user == null) throw new CommandError("ERR No such user '" + value + "'");
                yield session -> user == session.user();
            }
            case "MAXAGE" -> {
                long seconds = parseSeconds(index, "maxage");
                yield session -> secondsSince(session.createdMillis()) >= seconds;
            }
            case "IDLE" -> {
                long seconds = parseSeconds(index, "idle");
                yield session -> secondsSince(session.lastInteractionMillis()) >= seconds;
            }
            case "NAME" -> session -> matchesAttribute(value, session.name());
            case "LIB-NAME" -> session -> matchesAttribute(value, session.libraryName());
            case "LIB-VER" -> session -> matchesAttribute(value, session.libraryVersion());
            case "DB" -> {
                int database = parseDatabase(name, index);
                yield session -> session.database() == database;
            }
            case "FLAGS" -> {
                var flags = checkLetters(name, value, SessionFlags.ALL_FLAGS);
                yield session -> hasAll(SessionFlags.of(session), flags);
            }
            case "CAPA" -> {
                var capabilities = checkLetters(name, value, CAPABILITIES);
                yield session -> hasAll(session.capabilities(), capabilities);
            }
            default -> throw new IllegalStateException(name);
        };
    }

    private long parseSeconds(int index, String label) {
        var errorMessage = "ERR " + label + " is not an integer or out of range";
        long seconds = call.integer(index, Long.MIN_VALUE, Long.MAX_VALUE, errorMessage);
        if (seconds <= 0) throw new CommandError("ERR " + label + " should be greater than 0");
        return seconds;
    }

    private long secondsSince(long sinceMillis) {
        return call.nowMillis() / 1000 - sinceMillis / 1000;
    }

    private int parseDatabase(String name, int index) {
        var errorMessage = "ERR " + name + " is not an integer or out of range";
        long database = call.integer(index, Long.MIN_VALUE, Long.MAX_VALUE, errorMessage);
        int count = call.server().keyspaces().count();
        if (database < 0 || database >= count) {
            throw new CommandError(
                    "ERR %s number should be between 0 and %s".formatted(name, count - 1));
        }
        return (int) database;
    }

    private static String checkLetters(String name, String value, String validLetters) {
        if (hasAll(validLetters, value)) return value;
        throw new CommandError(
                "ERR Unknown %s found in the %s filter: %s"
                        .formatted(
                                name.replace(NEGATION_PREFIX, "").toLowerCase(Locale.ROOT),
                                name.startsWith(NEGATION_PREFIX) ? name : "provided",
                                value));
    }

    private static boolean hasAll(String letters, String wanted) {
        return wanted.chars().allMatch(letter -> letters.indexOf(letter) >= 0);
    }

    /// Matches a client attribute. An unset attribute matches no value, not even an empty one.
    private static boolean matchesAttribute(String value, String attribute) {
        return !attribute.isEmpty() && attribute.equals(value);
    }

    private static String host(Session session) {
        var address = session.link().remoteAddress();
        int colon = address.lastIndexOf(':');
        return colon < 0 ? address : address.substring(0, colon).replaceAll("[\\[\\]]", "");
    }
}
