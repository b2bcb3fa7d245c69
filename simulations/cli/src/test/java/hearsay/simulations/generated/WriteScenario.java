package hearsay.simulations.generated;

import hearsay.node.command.Commands;
import hearsay.node.dispatch.CommandTable;
import hearsay.node.resp.Arguments;
import hearsay.node.version.ServerVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.json.JSONObject;

/// A small scenario in which commands of `writes.txt` meet a row of `disruptions.txt`. It has no
/// workload, and reads all its data at the end.
///
/// @param settings the entries of its world, and its faults
/// @param writes in the order in which they are sent
record WriteScenario(String version, List<String> settings, List<Write> writes) {

    /// @param isTransaction whether steps send it between MULTI and EXEC
    record Write(int millis, String command, boolean isTransaction) {}

    /// Creates a key of each type. All keys have one hash tag, so that a flush reaches them all.
    static final String FIXTURE =
            script(
                    """
                    local function c(name, key, ...) return redis.pcall(name, '{b}' .. key, ...) end
                    c('SET', 's', 10) c('SET', 't', 1, 'EX', 1000) c('RPUSH', 'l', 'a', 'b', 'c', 'd')
                    c('HSET', 'h', 'a', 1, 'b', 2) c('HEXPIRE', 'h', 1000, 'FIELDS', 1, 'b')
                    c('SADD', 'e', 'a', 'b', 'c') c('SADD', 'one', 'a') c('PFADD', 'p', 'a')
                    c('ZADD', 'z', 1, 'a', 2, 'b', 3, 'c') c('GEOADD', 'g', 10, 10, 'a')
                    for i = 1, 3 do c('XADD', 'x', i .. '-0', 'f', 'v') end
                    redis.call('XGROUP', 'CREATE', '{b}x', 'g', 0)
                    redis.call('XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', 1, 'STREAMS', '{b}x', '>')
                    return 1
                    """);

    /// Returns the keys of two databases as one line, without anything that depends on the time.
    static final String READ_KEYS =
            script(
                    """
                    local out, c = {}, redis.call
                    local function add(v)
                      if type(v) ~= 'table' then table.insert(out, tostring(v)) return end
                      for _, each in ipairs(v) do add(each) end
                    end
                    local function sorted(list) table.sort(list) return list end
                    for db = 0, 1 do
                      if redis.pcall('SELECT', db).err then break end
                      for _, k in ipairs(sorted(c('KEYS', '*'))) do
                        local t = c('TYPE', k).ok
                        add({db, k, c('TTL', k) > 0})
                        if t == 'string' then add(redis.sha1hex(c('GET', k)):sub(1, 6))
                        elseif t == 'list' then add(c('LRANGE', k, 0, -1))
                        elseif t == 'set' then add(sorted(c('SMEMBERS', k)))
                        elseif t == 'zset' then add(c('ZRANGE', k, 0, -1, 'WITHSCORES'))
                        elseif t == 'hash' then
                          for _, f in ipairs(sorted(c('HKEYS', k))) do
                            add({f, c('HGET', k, f), (redis.pcall('HTTL', k, 'FIELDS', 1, f)[1] or 0) > 0})
                          end
                        else
                          add({c('XRANGE', k, '-', '+'), c('XINFO', 'STREAM', k)[8]})
                          for _, g in ipairs(c('XINFO', 'GROUPS', k)) do
                            add({g[2], g[4], g[8], c('XPENDING', k, g[2])})
                          end
                        end
                      end
                    end
                    return 'keys ' .. table.concat(out, ' ')
                    """);

    static final String READ_FUNCTIONS = "FUNCTION LIST";

    private static final String LIBRARY =
            "FUNCTION LOAD \"#!lua name=library\\nredis.register_function('run', function(_, args) return redis.call(unpack(args)) end)\"";

    private static final Map<String, String> WORLDS =
            Map.of(
                    "cluster", "world.node-timeout = 1s",
                    "sentinel",
                            "world { masters = 1, sentinels { count = 3, down-after = 1s, failover-timeout = 3s } }",
                    "managed", "world.managed.down-after = 1s",
                    "standalone", "world.standalone = yes");

    private static final int WRITE_COUNT = 6;
    private static final int TRANSACTION_MILLIS = 1700;

    /// By then, the faults have ended and a replaced master has been demoted.
    private static final int READ_MILLIS = 16_000;

    static List<String> commands() {
        return TextFiles.resource("writes.txt").stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.replace("@", "{b}"))
                .toList();
    }

    static WriteScenario draw(long seed) {
        var random = new SplittableRandom(seed);
        Table.Row row = Table.pick(Table.read("disruptions.txt"), random);
        String topology = Table.pick(row.topologies(), random);
        String version =
                Table.pick(List.of("redis-7.2", "redis-8.4", "redis-8.4", "valkey-9.0"), random);
        List<String> settings = new ArrayList<>(List.of(WORLDS.get(topology)));
        for (String entry : row.section()) settings.add(Table.resolve(entry, random));
        for (String entry : row.entries()) settings.add(Table.resolve(entry, random));
        List<String> commands = new ArrayList<>(commands());
        CommandTable table = Commands.table(ServerVersion.fromId(version).orElseThrow());
        commands.removeIf(command -> table.lookup(Arguments.of(command.split(" "))) == null);
        commands.removeIf(command ->
                command.matches(topology.equals("cluster") ? "(MOVE|SWAPDB) .*" : "CLUSTER .*"));
        boolean hasFunctions = !movesSlot(settings);
        if (!hasFunctions) commands.removeIf(command -> command.startsWith("FUNCTION"));
        Collections.shuffle(commands, random);
        // Few commands name no key, but they take another path.
        if (random.nextInt(3) == 0)
            commands.stream()
                    .filter(command -> !command.contains("{b}"))
                    .findFirst()
                    .filter(commands::remove)
                    .ifPresent(command -> commands.add(random.nextInt(WRITE_COUNT), command));
        return new WriteScenario(version, settings, schedule(commands, hasFunctions, random));
    }

    /// Functions do not move with a slot, so such a scenario has none.
    private static boolean movesSlot(List<String> settings) {
        return settings.stream().anyMatch(entry -> entry.contains("slots"));
    }

    private static List<Write> schedule(
            List<String> commands, boolean hasFunctions, RandomGenerator random) {
        List<Write> writes = new ArrayList<>();
        writes.add(new Write(100, FIXTURE, false));
        if (hasFunctions) writes.add(new Write(200, LIBRARY, false));
        int millis = 530;
        for (String command : commands.subList(0, WRITE_COUNT)) {
            int next = millis + 100 * random.nextInt(1, 14);
            boolean isTransaction =
                    millis < TRANSACTION_MILLIS
                            && next > TRANSACTION_MILLIS
                            && random.nextBoolean();
            millis = isTransaction ? TRANSACTION_MILLIS + 30 : next;
            writes.add(new Write(millis, wrap(command, hasFunctions, random), isTransaction));
        }
        return writes;
    }

    private static String wrap(String command, boolean hasFunctions, RandomGenerator random) {
        if (command.matches("(EVAL|FUNCTION|CLUSTER|PFDEBUG) .*") || random.nextInt(3) > 0)
            return command;
        return hasFunctions && random.nextBoolean()
                ? "FCALL run 1 {b} " + command
                : "EVAL \"return redis.call(unpack(ARGV))\" 1 {b} " + command;
    }

    private static String script(String source) {
        return "EVAL \"" + source.strip().replaceAll("\\s+", " ") + "\" 1 {b}";
    }

    static String send(int millis, String target, String command) {
        return "{ at = %dms, send = %s, command = %s, optional = yes }"
                .formatted(millis, target, JSONObject.quote(command));
    }

    /// Returns the text of the scenario file.
    @Override
    public String toString() {
        List<String> lines = new ArrayList<>();
        lines.add("about = generated, lasts = %dms".formatted(READ_MILLIS + 200));
        lines.add("world.version = " + version + ", world.redis-conf.repl-diskless-sync-delay = 0");
        List<String> faults = new ArrayList<>();
        for (String entry : settings)
            if (entry.startsWith("fault"))
                faults.add("{ " + Draft.valueOf(entry) + ", optional = yes }");
            else lines.add(entry);
        for (Write write : writes)
            if (write.isTransaction) lines.add(formatTransaction(write));
            else faults.add(send(write.millis, "master of key b", write.command));
        faults.add(send(READ_MILLIS, "master of key b", READ_KEYS));
        faults.add(send(READ_MILLIS, "master of key b", READ_FUNCTIONS));
        lines.add("faults = [\n  " + String.join("\n  ", faults) + "\n]");
        return String.join("\n", lines);
    }

    private static String formatTransaction(Write write) {
        List<String> steps = new ArrayList<>(List.of("{ wait = %dms }".formatted(write.millis)));
        for (String command : List.of("MULTI", write.command, "EXEC"))
            steps.add(
                    "{ send = 7000, command = %s, pending = yes, client = one }"
                            .formatted(JSONObject.quote(command)));
        steps.add("{ wait = %dms }".formatted(READ_MILLIS + 200 - write.millis));
        return "steps = " + steps;
    }
}
