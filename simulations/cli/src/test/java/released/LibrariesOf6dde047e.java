package released;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.client.connection.Endpoint;
import hearsay.client.pattern.FencedLock;
import hearsay.client.routing.StandaloneClient;
import hearsay.node.lua.Basics;
import hearsay.node.lua.Lua;
import hearsay.node.lua.Types;
import hearsay.node.lua.text.LuaString;
import hearsay.simulations.campaign.VirtualTime;
import hearsay.simulations.junit.Redis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Code for the client, Lua and `VirtualTime` of 6dde047e and all later releases. Never change it
/// to make a test pass.
final class LibrariesOf6dde047e {

    private LibrariesOf6dde047e() {}

    static List<String> useClient() {
        var results = new ArrayList<String>();
        try (var redis = Redis.start();
                var client = StandaloneClient.of(new Endpoint("127.0.0.1", redis.port()))) {
            results.add(client.call("SET", "greeting", "hello").pretty());
            results.add(client.call("GET", "greeting").pretty());
            results.add(client.call("GET", "missing").pretty());
            var lock = new FencedLock(client, "account", Duration.ofMinutes(10));
            long first;
            try (var held = lock.acquire(Duration.ofMinutes(1)).orElseThrow()) {
                first = held.number();
            }
            try (var held = lock.acquire(Duration.ofMinutes(1)).orElseThrow()) {
                results.add("greater token: " + (held.number() > first));
            }
        }
        return results;
    }

    static String runLua(String program) {
        var lua = new Lua(16 << 20);
        Basics.open(lua);
        var function = lua.load(program.getBytes(UTF_8), LuaString.of("@program.lua"));
        lua.begin(function, (steps, canPause) -> false);
        return String.valueOf(Types.toLuaString(lua.result()));
    }

    static boolean passes(String scenario) {
        try {
            VirtualTime.check(scenario, 1);
            return true;
        } catch (AssertionError violation) {
            return false;
        }
    }
}
