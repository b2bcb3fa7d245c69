package hearsay.node.host;

import hearsay.node.command.Commands;
import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.RedisConf;
import hearsay.node.disk.FileDisk;
import hearsay.node.link.SilentLink;
import hearsay.node.machine.LocalMachine;
import hearsay.node.parts.NodeComponents;
import hearsay.node.port.Environment;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Server;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.random.RandomGenerator;

/// Warms up Lua scripting. The first script takes ten times as long as the next because of class
/// loading. To spare clients that delay, a throwaway node without a network runs a few scripts as
/// soon as the real nodes are serving.
public final class ScriptWarmup {

    private static final int ROUNDS = 10;

    /// A script that uses the most common features.
    private static final String SCRIPT =
            """
            local hash = redis.call('HMGET', KEYS[1], 'count', 'at')
            local count, now = tonumber(hash[1]) or 0, tonumber(ARGV[1])
            local seen = {}
            for i, each in ipairs({'a', ARGV[1]}) do seen[#seen + 1] = each .. string.len(each) end
            for name, value in pairs({at = now}) do redis.call('HSET', KEYS[1], name, value) end
            if redis.call('EXISTS', KEYS[2]) == 0 then redis.call('SET', KEYS[2], now, 'PX', 1000) end
            if redis.call('GET', KEYS[2]) == ARGV[1] then redis.call('INCR', KEYS[2]) end
            redis.call('DEL', KEYS[2])
            redis.call('ZADD', KEYS[2], now, 'member')
            redis.call('ZREMRANGEBYSCORE', KEYS[2], 0, redis.call('ZCARD', KEYS[2]))
            redis.call('RPUSH', KEYS[3], 'element')
            redis.call('LPOP', KEYS[3])
            redis.call('HINCRBY', KEYS[1], 'count', math.floor(math.max(1, now / 2)))
            redis.call('PEXPIRE', KEYS[1], 60000)
            local text = cjson.encode({count = count, seen = seen, round = %s})
            local ok, decoded = pcall(cjson.decode, text)
            return {count, decoded.seen[1], tostring(ok), table.concat(seen, ','), text:sub(1, 3)}
            """;

    private ScriptWarmup() {}

    /// Starts the warm-up on a separate thread.
    ///
    /// @param nodes the nodes whose scripting is initialized afterwards, which is then quick
    public static void start(List<HostedNode> nodes) {
        Thread.ofPlatform()
                .daemon()
                .name("rehearsal")
                .start(() -> {
                    run();
                    prepareNodes(nodes);
                });
    }

    private static void prepareNodes(List<HostedNode> nodes) {
        try {
            nodes.forEach(HostedNode::prepareScripts);
        } catch (RejectedExecutionException _) {
            // A node that has already stopped needs no scripts.
        }
    }

    /// @return the scripts' replies, for tests
    static List<String> run() {
        var files = new DiskConfigFiles(Path.of(""), InputStream.nullInputStream());
        var settings = RedisConf.read(CommandLine.parse(List.of()), files, _ -> true).settings();
        var environment =
                new Environment(
                        InstantSource.system(),
                        System::nanoTime,
                        RandomGenerator.of("L64X128MixRandom"),
                        (_, _, _, _) -> {},
                        (_, _) -> {},
                        new LocalMachine("", 1),
                        new FileDisk());
        var server = new Server(environment, settings, Optional.empty());
        var dispatcher =
                Commands.startDispatcher(NodeComponents.forDataNode(server), Commands.table());
        var client = server.sessions().createInternal(new SilentLink("rehearsal"), server.now());
        var results = new ArrayList<String>();
        for (int round = 1; round <= ROUNDS; round++) {
            var script = SCRIPT.formatted(round);
            dispatcher.execute(
                    client, Arguments.of("EVAL", script, "3", "hash", "key", "list", "3"));
            var replies = client.replies();
            results.add(new String(replies.bytes(), 0, replies.length(), StandardCharsets.UTF_8));
            // Flush, so that the next round creates a new Lua interpreter.
            dispatcher.execute(client, Arguments.of("SCRIPT", "FLUSH"));
            replies.clear();
        }
        return results;
    }
}
