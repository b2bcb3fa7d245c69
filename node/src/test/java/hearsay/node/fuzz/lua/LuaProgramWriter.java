package hearsay.node.fuzz.lua;

import hearsay.node.fuzz.Vocabulary;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Generates Lua programs that terminate: all loops and all potentially recursive calls are
/// bounded.
///
/// Objects and their addresses are never used as table keys, because iteration order would depend
/// on memory addresses.
final class LuaProgramWriter {

    private static final List<String> VARIABLES = List.of("a", "b", "c", "t", "u", "s", "f");

    private static final List<String> LITERALS =
            List.of(
                    "nil",
                    "true",
                    "false",
                    "0",
                    "1",
                    "2",
                    "-1",
                    "1.5",
                    "3",
                    "10",
                    "0.1",
                    "1e15",
                    "2^53",
                    "1/3",
                    "-0",
                    "1/0",
                    "0/0",
                    "0xff",
                    "'x'",
                    "'abc'",
                    "'10'",
                    "''",
                    "'0x10'",
                    "' 5 '",
                    "'\\n\\0z'",
                    "[[long]]",
                    "{}",
                    "{1,2,3}",
                    "{x=1,y='q'}",
                    "{5,nil,7}",
                    "{f(1,2)}",
                    "function(...) return ... end",
                    "function(p,q) return q,p end",
                    "function(...) return select('#',...) end",
                    "function(...) return #arg end");

    private static final List<String> OPERATORS =
            List.of(
                    "+", "-", "*", "/", "%", "^", "..", "==", "~=", "<", "<=", ">", ">=", "and",
                    "or");

    private static final List<String> ARITHMETIC = List.of("+", "-", "*", "/", "%");

    /// Excludes functions whose last bit is platform-dependent, such as `math.log`.
    private static final List<String> FUNCTIONS =
            List.of(
                    "tonumber",
                    "tostring",
                    "unpack",
                    "select",
                    "rawget",
                    "rawset",
                    "next",
                    "type",
                    "ipairs",
                    "getmetatable",
                    "rawequal",
                    "assert",
                    "loadstring",
                    "math.floor",
                    "math.ceil",
                    "math.max",
                    "math.min",
                    "math.fmod",
                    "math.modf",
                    "math.frexp",
                    "math.ldexp",
                    "math.abs",
                    "math.sqrt",
                    "math.mod",
                    "table.concat",
                    "table.getn",
                    "table.maxn",
                    "table.insert",
                    "table.remove",
                    "string.format",
                    "string.char",
                    "string.rep",
                    "string.gfind",
                    "string.len",
                    "string.byte",
                    "coroutine.status",
                    "coroutine.wrap");

    /// Recursion depths, including one beyond the limit for nested calls on the JVM stack.
    private static final List<String> RECURSION_DEPTHS =
            List.of("0", "3", "20", "150", "2.5", "'4'", "b");

    private static final List<String> METHODS =
            List.of(
                    "rep", "sub", "find", "gsub", "match", "byte", "upper", "lower", "len",
                    "reverse", "format");

    private static final List<String> METHOD_ARGUMENTS =
            List.of(
                    "1",
                    "2",
                    "-1",
                    "3",
                    "0",
                    "'o'",
                    "'%a+'",
                    "'(.)(.)'",
                    "'%1'",
                    "'%0%0'",
                    "'.-'",
                    "'[a-c]'",
                    "'[^%s]*$'",
                    "'^h'",
                    "'%d*'",
                    "'()l()'",
                    "'%f[%w]%w+'",
                    "'%bho'",
                    "'%'",
                    "'['",
                    "'(x'",
                    "true",
                    "s",
                    "{o='O',l=false}",
                    "function(x) if x=='l' then return 'L' end end");

    private static final List<String> FORMATS =
            List.of(
                    "%d",
                    "%5d", "%-5d|", "%05d", "%+d", "%i", "%u", "%c", "%x", "%X", "%#x", "%o", "%e",
                    "%.3e", "%E", "%f", "%.2f", "%10.3f", "%g", "%.3g", "%.14g", "%.15g", "%G",
                    "%s", "%10s", "%-10s|", "%.2s", "%q", "%%", "%", "%y", "%123d");

    private final Vocabulary vocabulary;

    /// Maximum nesting depth of blocks.
    private final int maxDepth;

    LuaProgramWriter(Vocabulary vocabulary) {
        this.vocabulary = vocabulary;
        maxDepth = vocabulary.oneIn(8) ? 3 : vocabulary.random().nextInt(3);
    }

    String program() {
        return """
        local log = {}
        local function add(...) if #log < 100 then log[#log+1] = show(...) end end
        local function K(v)
          local kind = type(v)
          if kind == 'table' or kind == 'function' or kind == 'thread' then return kind end
          if kind == 'string' and v:find('0x') then return 'address' end
          return v
        end
        local a, b, c, s = 1, 2, 3, 'str'
        local t, u = {1,2,3,x=1}, {}
        -- That of strings can be changed in Redis up to 7.2.10.
        local getmetatable = function(...)
          if type((...)) ~= 'string' then return getmetatable(...) end
        end
        local rawset = function(t, k, ...) return rawset(t, K(k), ...) end
        local calls = 0
        local f = function(x) return x end
        local function program() %s end
        local ok, e
        for round = 1, %d do ok, e = pcall(program) end
        return table.concat(log, '|') .. '#' .. show(ok, e, a, b, c, s, t, u)
        """
                .formatted(statementList(1 + nextInt(4), 0), vocabulary.oneIn(3) ? 4 : 1);
    }

    private int nextInt(int bound) {
        return vocabulary.random().nextInt(bound);
    }

    private String statementList(int count, int depth) {
        return IntStream.range(0, count)
                .mapToObj(_ -> statement(depth))
                .collect(Collectors.joining("\n"));
    }

    private String block(int depth) {
        return statementList(1 + nextInt(3), depth + 1);
    }

    private String variable() {
        return vocabulary.pick(VARIABLES);
    }

    private String statement(int depth) {
        return switch (nextInt(depth < maxDepth ? 25 : 6)) {
            case 0, 1, 2 -> variable() + " = " + expression(0) + ";";
            case 3 -> "%s[K(%s)] = %s;".formatted(table(), expression(2), expression(1));
            case 4 -> "%s.%s = %s;".formatted(table(), field(), expression(1));
            case 5 -> "add(%s);".formatted(expression(1));
            case 6 -> "if %s then %s end;".formatted(expression(1), block(depth));
            case 7 ->
                    "if %s then %s elseif %s then %s else %s end;"
                            .formatted(
                                    expression(1),
                                    block(depth),
                                    expression(1),
                                    block(depth),
                                    block(depth));
            case 8 ->
                    "for i = %s, %s, %s do %s if i > 20 then break end end;"
                            .formatted(
                                    vocabulary.pick(List.of("1", "10", "0.5", "'2'")),
                                    vocabulary.pick(List.of("3", "5", "1", "x")),
                                    vocabulary.pick(List.of("1", "2", "-1", "0.3")),
                                    block(depth));
            case 9 ->
                    "for k, v in %s do add(k, v) %s end;"
                            .formatted(
                                    vocabulary.pick(
                                            List.of(
                                                    "pairs(t)",
                                                    "ipairs(t)",
                                                    "pairs(u)",
                                                    "next, u",
                                                    "('a b c'):gmatch('%a')",
                                                    "('k=v, x=y'):gmatch('(%w+)=(%w+)')")),
                                    vocabulary.pick(
                                            List.of("", "c = v", "t[k] = nil", "u[K(v)] = k")));
            case 10 ->
                    "local %s = %s;"
                            .formatted(
                                    vocabulary.pick(List.of("a, b", "t", "c", "s, u", "f")),
                                    expression(1));
            case 11 ->
                    "%s, %s = %s, %s;"
                            .formatted(
                                    variable(),
                                    vocabulary.pick(List.of("a", "b", "t.x", "t[1]", "u.y")),
                                    expression(1),
                                    expression(1));
            case 12 ->
                    "local function f(x, ...) calls = calls + 1 if calls > 40 then return x end %s return %s end;"
                            .formatted(block(depth), expression(1));
            case 13 -> "do %s end;".formatted(block(depth));
            case 14 ->
                    "add(pcall(function() %s return %s end));"
                            .formatted(block(depth), expression(1));
            case 15 ->
                    "do local n = 0 while n < %d do n = n + 1 %s end end;"
                            .formatted(nextInt(5), block(depth));
            case 16 ->
                    "do local n = 0 repeat n = n + 1 local z = n %s until z > %d or %s end;"
                            .formatted(block(depth), nextInt(4), expression(2));
            case 17 ->
                    "do local co = coroutine.create(function(...) %s add(coroutine.yield(%s)) %s return %s end)"
                                    .formatted(
                                            block(depth),
                                            expression(1),
                                            block(depth),
                                            expression(1))
                            + " for i = 1, 3 do add(coroutine.resume(co, i, %s)) end add(coroutine.status(co)) end;"
                                    .formatted(expression(2));
            case 18 ->
                    "%s = setmetatable({%s}, {%s = %s});"
                            .formatted(
                                    vocabulary.pick(List.of("t", "u", "a")),
                                    expression(2),
                                    vocabulary.pick(
                                            List.of(
                                                    "__index",
                                                    "__newindex",
                                                    "__add",
                                                    "__sub",
                                                    "__mul",
                                                    "__div",
                                                    "__mod",
                                                    "__pow",
                                                    "__unm",
                                                    "__concat",
                                                    "__eq",
                                                    "__lt",
                                                    "__le",
                                                    "__call",
                                                    "__len",
                                                    "__tostring",
                                                    "__metatable")),
                                    vocabulary.pick(
                                            List.of(
                                                    "function(x, y) return 7 end",
                                                    "function(x, y) return type(x) .. type(y) end",
                                                    "function(x, y) return y end",
                                                    "{x = 'inherited', 9}",
                                                    "'5'")));
            case 19 -> "add(string.format(%s, %s));".formatted(formatString(), arguments(3));
            case 20 -> "table.sort(t%s) add(t);".formatted(comparator());
            case 21 ->
                    "local fs = {} for i = 1, 3 do local v = i fs[i] = function(x) v = v + (x or 1) return v end end add(fs[1](), fs[1](%s), fs[3]());"
                            .formatted(expression(2));
            case 22 -> "error(%s);".formatted(arguments(2));
            case 23 -> arithmeticFunction();
            default ->
                    "add(xpcall(function() %s end, function(m) return type(m) end));"
                            .formatted(block(depth));
        };
    }

    /// Returns a function that does only arithmetic, as long as its arguments are numbers.
    private String arithmeticFunction() {
        return """
        do
          local function g(x, y)
            if x >= 1 and x <= 200 then
              local z = y %s x
              for i = 1, x %% 3 do z = z %s i end
              return g(x - 1, z) %s y
            end
            return y
          end
          add(pcall(g, %s, %s))
        end;
        """
                .formatted(
                        vocabulary.pick(ARITHMETIC),
                        vocabulary.pick(ARITHMETIC),
                        vocabulary.pick(ARITHMETIC),
                        vocabulary.pick(RECURSION_DEPTHS),
                        expression(2));
    }

    private String comparator() {
        return vocabulary.pick(
                List.of(
                        "",
                        ", function(x, y) return tostring(x) < tostring(y) end",
                        ", function(x, y) return x > y end",
                        ", function(x, y) return true end"));
    }

    private String table() {
        return vocabulary.pick(List.of("t", "u", "t", "u", variable()));
    }

    private String field() {
        return vocabulary.pick(List.of("x", "y", "z", "n"));
    }

    private String formatString() {
        var format = new StringBuilder("'");
        for (int i = 1 + nextInt(3); i > 0; i--)
            format.append(vocabulary.pick(FORMATS)).append(' ');
        return format.append("'").toString();
    }

    private String arguments(int maxCount) {
        return IntStream.range(0, nextInt(maxCount + 1))
                .mapToObj(_ -> expression(2))
                .collect(Collectors.joining(", "));
    }

    private String expression(int depth) {
        if (depth > 3 || nextInt(10) < 3) {
            return vocabulary.oneIn(2) ? variable() : vocabulary.pick(LITERALS);
        }
        int childDepth = depth + 1;
        return switch (nextInt(18)) {
            case 0, 1, 2, 3, 4 ->
                    "(%s %s %s)"
                            .formatted(
                                    expression(childDepth),
                                    vocabulary.pick(OPERATORS),
                                    expression(childDepth));
            case 5 ->
                    "(%s %s)"
                            .formatted(
                                    vocabulary.pick(List.of("not", "-", "#")),
                                    expression(childDepth));
            case 6 -> "%s[%s]".formatted(variable(), expression(childDepth));
            case 7 -> "%s.%s".formatted(variable(), field());
            case 8 -> "%s(%s)".formatted(variable(), arguments(2));
            case 9 -> tableConstructor(childDepth);
            case 10 -> "type(%s)".formatted(expression(childDepth));
            case 11, 12 ->
                    "(%s):%s(%s)"
                            .formatted(
                                    vocabulary.pick(List.of("s", "'hello world'", "'a,b,c'")),
                                    vocabulary.pick(METHODS),
                                    IntStream.range(0, nextInt(4))
                                            .mapToObj(_ -> vocabulary.pick(METHOD_ARGUMENTS))
                                            .collect(Collectors.joining(", ")));
            case 13, 14 -> "%s(%s)".formatted(vocabulary.pick(FUNCTIONS), arguments(3));
            case 15 -> "show(pcall(function() return %s end))".formatted(expression(childDepth));
            case 16 ->
                    "select(%s, %s)"
                            .formatted(
                                    vocabulary.pick(List.of("'#'", "1", "2", "-1")),
                                    expression(childDepth));
            default -> "(%s)".formatted(expression(childDepth));
        };
    }

    private String tableConstructor(int depth) {
        return IntStream.range(0, nextInt(5))
                .mapToObj(_ ->
                        vocabulary
                                .pick(List.of("%s", "x = %s", "[K(%s)] = 1", "y = %s", "[2] = %s"))
                                .formatted(expression(depth)))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
