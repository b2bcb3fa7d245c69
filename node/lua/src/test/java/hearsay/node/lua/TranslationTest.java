package hearsay.node.lua;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import hearsay.node.lua.library.Maths;
import hearsay.node.lua.library.Strings;
import hearsay.node.lua.library.Tables;
import hearsay.node.lua.text.LuaError;
import hearsay.node.lua.text.LuaString;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that programs compiled to JVM classes behave like interpreted ones: the same results,
/// error messages and step counts.
@DisplayName("Translated Lua")
class TranslationTest {

    private static final int NEVER_TRANSLATE = 0;
    private static final int TRANSLATE_IMMEDIATELY = 1;

    /// A threshold that triggers translation in the middle of most of these programs.
    private static final int LOW_THRESHOLD = 7;

    private static final int HIGH_THRESHOLD = 1_000_000;

    /// A program's output, the step counts reported to its hook, and the number of times it paused.
    private record Outcome(String output, List<Long> steps, int pauses) {}

    private static Outcome run(String program, int callsUntilHot, boolean pauses) {
        var lua = new Lua(16 << 20, callsUntilHot);
        Basics.open(lua);
        Tables.open(lua);
        Strings.open(lua);
        Maths.open(lua);
        var stepCounts = new ArrayList<Long>();
        String output = "";
        int paused = 0;
        for (int round = 0; round < 3; round++) {
            try {
                var chunk = lua.load(program.getBytes(UTF_8), LuaString.of("@program"));
                boolean finished =
                        lua.begin(
                                chunk,
                                (steps, canPause) -> {
                                    stepCounts.add(steps);
                                    return pauses && canPause;
                                });
                for (; !finished; paused++) finished = lua.proceed();
                output += Types.toLuaString(lua.result()) + "\n";
            } catch (LuaError error) {
                output += error.getMessage() + " at " + error.place() + "\n";
            }
        }
        return new Outcome(output, stepCounts, paused);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                """
                local function fib(n) if n < 2 then return n end return fib(n - 1) + fib(n - 2) end
                return fib(17)
                """,
                """
                local t = setmetatable({}, {__index = function(t, k) return k .. '!' end,
                  __call = function(self, a, ...) return a, select('#', ...) end,
                  __add = function(a, b) return 'sum' end, __lt = function() return true end,
                  __eq = function() return true end, __concat = function() return 'both' end})
                local out = {}
                for i = 1, 20 do
                  out[#out + 1] = t.x .. t[i] .. t(i, nil, nil) .. (t + 1) .. (2 + t)
                    .. tostring(t < t) .. tostring(t == setmetatable({}, getmetatable(t))) .. (t .. 1)
                end
                return table.concat(out, ' ')
                """,
                """
                local function more(...)
                  local a, b = ...
                  local all = {n = select('#', ...), ...}
                  return all.n, a, b, ...
                end
                local function last(n, ...) if n == 0 then return ... end return last(n - 1, n, ...) end
                local s = ''
                for i = 1, 30 do s = s .. table.concat({more(i, 'x', last(i))}, ',') end
                return s
                """,
                """
                local s = 0
                for i = 10, 1, -1.5 do s = s + i end
                for i = '1', '3' do s = s + i * '2' end
                for i = 1, 0 do s = 'never' end
                for i = 1, 5 do for j = i, 5 do if j % 2 == 0 then s = s - j ^ 2 / 3 else s = -s end end end
                local n = 0
                repeat n = n + 1 local done = n >= 10 until done
                while true do n = n + 1 if n > 20 and not (n < 3) then break end end
                return s .. ' ' .. n .. ' ' .. tostring(0 / 0) .. tostring(-0)
                """,
                """
                local log = {}
                local make = function(n)
                  local count = 0
                  return function() count = count + n return count end, function() return count end
                end
                local adds, gets = {}, {}
                for i = 1, 12 do adds[i], gets[i] = make(i) end
                for round = 1, 3 do for _, add in ipairs(adds) do add() end end
                for k, get in pairs(gets) do log[#log + 1] = k .. '=' .. get() end
                return table.concat(log, ' ')
                """,
                """
                local function numbers(n) for i = 1, n do coroutine.yield(i) end return 'end' end
                local s = ''
                for round = 1, 9 do
                  for i in coroutine.wrap(function() numbers(round) end) do s = s .. i end
                  local co = coroutine.create(numbers)
                  repeat
                    local ok, value = coroutine.resume(co, 2)
                    s = s .. tostring(ok) .. tostring(value)
                  until coroutine.status(co) == 'dead'
                end
                return s
                """,
                """
                local function fails(n)
                  if n == 0 then local t return t.x end
                  if n == 1 then return 1 + {} end
                  if n == 2 then return #n end
                  if n == 3 then return n < 'x' end
                  if n == 4 then return undefined() end
                  if n == 5 then error({code = 5}) end
                  if n == 6 then return ('x'):nothing() end
                  if n == 7 then return ('x'):rep(1, 2, 3), string.rep() end
                  if n == 8 then for i = 1, 'x' do end end
                  if n == 9 then return n .. nil end
                  if n == 10 then local t = {} t[nil] = 1 end
                  error('eleven', 2)
                end
                local s = ''
                for i = 0, 11 do
                  local ok, e = pcall(fails, i)
                  local again, how = xpcall(function() return (fails(i)) end, function(e) return type(e) end)
                  s = s .. tostring(ok) .. tostring(type(e) == 'table' and e.code or e) .. how .. '\\n'
                end
                return s
                """,
                """
                local depth = 0
                local function down() depth = depth + 1 return 1 + down() end
                local ok, e = pcall(down)
                return tostring(ok) .. e .. depth
                """,
                """
                local function down(n) if n == 0 then return 0 end return 1 + down(n - 1) end
                local function even(n) if n == 0 then return true end return (function() return odd_or_even(n) end)() end
                function odd_or_even(n) if n == 0 then return 'even' elseif n == 1 then return 'odd' end return odd_or_even(n - 2) end
                return down(5000) .. odd_or_even(30001) .. tostring(even(4))
                """,
                """
                local half = function(x) return x / 2 end
                local function steps(n, count)
                  while n ~= 1 do
                    if n % 2 == 0 then n = half(n) else n = 3 * n + 1 end
                    count = count + 1
                  end
                  return -count
                end
                local sum = 0
                for i = 1, 300 do sum = sum + steps(i, 0) end
                return sum
                """,
                """
                local function squares(from, to, step)
                  local sum = 0
                  for i = from, to, step do
                    for j = i, 3 do sum = sum - j end
                    if i % 3 == 1 then sum = sum + i ^ 2 end
                  end
                  return sum
                end
                return squares(1, 30000, 1) .. squares(30, -7, -0.5) .. squares(1, 0, 1) .. squares('2', 9, 0/0)
                """,
                """
                local function sum(n) if n <= 0 then return 0 end return n + sum(n - 1) end
                local all = {}
                for i, n in ipairs({10, 100, 1000, 5000, 3.5, '7', 1/0, 0/0, 10}) do
                  all[i] = tostring(select(2, pcall(sum, n)))
                end
                return table.concat(all, ' ')
                """,
                """
                local other
                local function count(x, y) if x < 1 then return x end return other(x - 1, y) + 1 end
                other = count
                local all = {count(50, 1)}
                for i, f in ipairs({function(x) return {} end, math.max, 5, function(x) return x end}) do
                  for j = 1, 200 do other = f all[i + 1] = tostring(select(2, pcall(count, 50, j))) end
                end
                return table.concat(all, ' ')
                """,
                "local t = {} for i = 1, 300 do t[i] = i end return #t + nothing.x",
                "local function f(...) return ... end return f(f(1, 2), f(3))",
                "local a, b = 1 if a and not b then a = b or a else a = nil end return a == 1 and 'yes' or 'no'",
                "local n = 0 for i = 1, 50000 do if i % 3 == 0 then n = n + i end end return n"
            })
    void translated_and_interpreted_runs_match(String program) {
        var interpreted = run(program, NEVER_TRANSLATE, false);
        assertThat(run(program, TRANSLATE_IMMEDIATELY, false)).isEqualTo(interpreted);
        assertThat(run(program, LOW_THRESHOLD, false)).isEqualTo(interpreted);
        assertThat(run(program, HIGH_THRESHOLD, false)).isEqualTo(interpreted);
        var paused = run(program, NEVER_TRANSLATE, true);
        assertThat(paused.output).isEqualTo(interpreted.output);
        assertThat(run(program, TRANSLATE_IMMEDIATELY, true)).isEqualTo(paused);
        assertThat(run(program, LOW_THRESHOLD, true)).isEqualTo(paused);
    }

    @Test
    void hook_error_position_matches_interpreter() {
        String program =
                """
                local function deep(n)
                  if n < 1 then return 0 end
                  return 1 +
                    deep(n - 1)
                end
                while true do deep(90) end
                """;
        assertThat(List.of(TRANSLATE_IMMEDIATELY, LOW_THRESHOLD))
                .allSatisfy(threshold ->
                        assertThat(abortPosition(program, threshold))
                                .isEqualTo(abortPosition(program, NEVER_TRANSLATE)));
    }

    private static @Nullable Object abortPosition(String program, int callsUntilHot) {
        var lua = new Lua(16 << 20, callsUntilHot);
        var chunk = lua.load(program.getBytes(UTF_8), LuaString.of("@program"));
        var failure =
                catchThrowableOfType(
                        LuaError.class,
                        () ->
                                lua.begin(
                                        chunk,
                                        (_, _) -> {
                                            throw new LuaError(LuaString.of("ended"), null);
                                        }));
        return failure.place();
    }

    @Test
    void translates_function_at_call_threshold() {
        var lua = new Lua(16 << 20, LOW_THRESHOLD);
        var chunk = lua.load("return 1".getBytes(UTF_8), LuaString.of("@program"));
        for (int i = 1; i < LOW_THRESHOLD; i++) lua.begin(chunk, (_, _) -> false);
        assertThat(chunk.routine.body).isNull();
        lua.begin(chunk, (_, _) -> false);
        assertThat(chunk.routine.body).isNotNull();
        assertThat(lua.result()).isEqualTo(1.0);
    }

    @Test
    void translates_hot_loop_while_running() {
        var lua = new Lua(16 << 20, TRANSLATE_IMMEDIATELY + 1);
        var chunk =
                lua.load(
                        "local n = 0 for i = 1, 1e5 do n = n + 1 end return n".getBytes(UTF_8),
                        LuaString.of("@program"));
        lua.begin(chunk, (_, _) -> false);
        assertThat(chunk.routine.body).isNull();
        assertThat(chunk.routine.translationAt(5)).isNotNull();
        assertThat(lua.result()).isEqualTo(1e5);
    }

    @Test
    void evicts_oldest_translation_and_retranslates_it() {
        var lua = new Lua(16 << 20, TRANSLATE_IMMEDIATELY);
        var first = lua.load("return 1".getBytes(UTF_8), LuaString.of("@first"));
        lua.begin(first, (_, _) -> false);
        for (int i = 1; i < Translations.MAX_TRANSLATIONS; i++) {
            var filler = lua.load(("return " + i).getBytes(UTF_8), LuaString.of("@other"));
            lua.begin(filler, (_, _) -> false);
        }
        assertThat(first.routine.body).isNotNull();
        var last = lua.load("return 2".getBytes(UTF_8), LuaString.of("@last"));
        lua.begin(last, (_, _) -> false);
        assertThat(first.routine.body).isNull();
        lua.begin(first, (_, _) -> false);
        assertThat(first.routine.body).isNotNull();
        assertThat(lua.result()).isEqualTo(1.0);
    }

    @Test
    void oversized_function_stays_interpreted() {
        var lua = new Lua(16 << 20, TRANSLATE_IMMEDIATELY);
        String program = "local n = 0 " + "n = n + 1 ".repeat(2_000) + "return n";
        var chunk = lua.load(program.getBytes(UTF_8), LuaString.of("@program"));
        lua.begin(chunk, (_, _) -> false);
        assertThat(chunk.routine.body).isNull();
        assertThat(lua.result()).isEqualTo(2_000.0);
    }
}
