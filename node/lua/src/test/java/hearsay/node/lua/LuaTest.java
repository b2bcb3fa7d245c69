package hearsay.node.lua;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.lua.library.Maths;
import hearsay.node.lua.library.Strings;
import hearsay.node.lua.library.Tables;
import hearsay.node.lua.text.LuaError;
import hearsay.node.lua.text.LuaString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Tests the interpreter on its own, as another program would embed it. [hearsay.node.fuzz.FuzzIT]
/// checks that it matches the Lua of Redis.
@DisplayName("Lua")
class LuaTest {

    private final Lua lua = lua(16 << 20);

    private static Lua lua(long memoryLimit) {
        var lua = new Lua(memoryLimit);
        Basics.open(lua);
        Tables.open(lua);
        Strings.open(lua);
        Maths.open(lua);
        return lua;
    }

    private String run(String program) {
        var chunk = lua.load(program.getBytes(UTF_8), LuaString.of("@program"));
        assertThat(lua.begin(chunk, (_, _) -> false)).isTrue();
        return String.valueOf(Types.toLuaString(lua.result()));
    }

    @Test
    void closures_share_upvalues() {
        assertThat(
                        run(
                                """
                                local n = 0
                                local function add() n = n + 1 end
                                local function get() return n end
                                add() add()
                                return get()
                                """))
                .isEqualTo("2");
    }

    @Test
    void coroutines_resume_after_yield() {
        assertThat(
                        run(
                                """
                                local numbers = coroutine.wrap(function(first)
                                  local next = first
                                  while true do next = next + coroutine.yield(next) end
                                end)
                                return numbers(1) .. ',' .. numbers(10) .. ',' .. numbers(100)
                                """))
                .isEqualTo("1,11,111");
    }

    @Test
    void pairs_order_matches_reference_implementation() {
        assertThat(
                        run(
                                """
                                local keys = {}
                                for key in pairs({one = 1, two = 2, three = 3, 'first', four = 4}) do
                                  keys[#keys + 1] = key
                                end
                                return table.concat(keys, ' ')
                                """))
                .isEqualTo("1 one four three two");
    }

    @Test
    void builtin_arguments_survive_nested_calls() {
        assertThat(
                        run(
                                """
                                local function wrap(letter)
                                  pcall(string.rep, {}, 'no string')
                                  return (letter:gsub('.', function(c) return '<' .. c:upper() .. '>' end))
                                end
                                local text, count = ('abc'):gsub('%a', wrap, 2)
                                local list = {3, 1, 2}
                                table.sort(list, function(a, b) return tostring(a) > tostring(b) end)
                                return text .. count .. table.concat(list)
                                """))
                .isEqualTo("<A><B>c2321");
    }

    @Test
    void error_messages_name_the_variable() {
        assertThatThrownBy(() -> run("local user = {}\nreturn user.name.first"))
                .isInstanceOf(LuaError.class)
                .hasMessage("program:2: attempt to index field 'name' (a nil value)");
        assertThatThrownBy(() -> run("return 1 +"))
                .isInstanceOf(LuaError.class)
                .hasMessage("program:1: unexpected symbol near '<eof>'");
        assertThat(run("return 'as usable as before'")).isEqualTo("as usable as before");
    }

    @Test
    void hook_pauses_and_resumes_script() {
        var chunk =
                lua.load(
                        "local n = 0 for i = 1, 1e6 do n = n + i end return n".getBytes(UTF_8),
                        LuaString.of("@program"));
        assertThat(lua.begin(chunk, (_, canPause) -> canPause)).isFalse();
        int sliceCount = 1;
        while (!lua.proceed()) sliceCount++;
        assertThat(sliceCount).isEqualTo(99);
        assertThat(lua.result()).isEqualTo(500_000_500_000.0);
    }

    @Test
    void exceeding_memory_limit_fails_and_frees_memory() {
        assertThatThrownBy(() -> run("local all = {} while true do all[#all + 1] = {} end"))
                .hasMessage("not enough memory");
        assertThat(lua.memory().measure()).isLessThan(100_000);
        assertThat(run("return #('x'):rep(1e6)")).isEqualTo("1000000");
    }

    @Test
    void garbage_does_not_count_toward_memory_limit() {
        assertThat(run("local s for i = 1, 100 do s = ('x'):rep(1e6) .. i end return #s"))
                .isEqualTo("1000003");
    }
}
