package hearsay.node.fuzz.lua;

import hearsay.node.fuzz.Generator;
import hearsay.node.fuzz.ReplyComparison;
import hearsay.node.fuzz.Vocabulary;
import java.util.List;

/// Base class of generators that emit EVAL scripts. Each script bundles several programs, because
/// the shared preamble would otherwise dominate the run time. Each program returns one line.
abstract class ScriptGenerator implements Generator {

    /// Lua preamble that formats any value, including tables recursively in the order of `pairs`.
    private static final String PREAMBLE =
            """
            local function text(v, depth)
              local kind = type(v)
              if kind == 'string' then
                -- What is shown again and again would double each time. The first 10,000 characters are
                -- more than 1,000 without their addresses.
                if #v > 1000 then v = v:sub(1, 10000):gsub('0x%x+', '0x'):sub(1, 1000) .. '...' end
                return string.format('%q', v)
              end
              if kind == 'function' or kind == 'thread' or kind == 'userdata' then return kind end
              if kind ~= 'table' then return tostring(v) end
              if depth > 3 then return '{...}' end
              local all = {}
              for k, x in pairs(v) do
                all[#all + 1] = text(k, depth + 1) .. '=' .. text(x, depth + 1)
              end
              return '{' .. table.concat(all, ',') .. '}'
            end
            local function show(...)
              local all = {}
              for i = 1, select('#', ...) do all[i] = text((select(i, ...)), 0) end
              return table.concat(all, ' ')
            end
            local function bounded(answer)
              if #answer < 100000 then return answer end
              answer = answer:gsub('0x%x+', '0x')
              return answer:sub(1, 1000) .. '... ' .. #answer .. ' ' .. redis.sha1hex(answer)
            end
            """;

    private static final int PROGRAMS_PER_SCRIPT = 10;

    /// Compares replies ignoring memory addresses.
    private static final ReplyComparison WITHOUT_ADDRESSES =
            (_, actual, expected) -> withoutAddresses(actual).equals(withoutAddresses(expected));

    /// Returns the body of a Lua function that may call `show` and returns a string.
    abstract String program(Vocabulary vocabulary);

    @Override
    public final String[] next(Vocabulary vocabulary) {
        var script = new StringBuilder(PREAMBLE).append("local answers = {}\n");
        for (int i = 1; i <= PROGRAMS_PER_SCRIPT; i++) {
            script.append(
                            "answers[%d] = bounded(tostring(select(2, pcall(function()\n"
                                    .formatted(i))
                    .append(program(vocabulary))
                    .append("\nend))))\n");
        }
        script.append("return table.concat(answers, '\\n')");
        return new String[] {"EVAL", script.toString(), "0"};
    }

    /// Disables the busy threshold, so that slow scripts can be compared too.
    @Override
    public final List<String> serverArguments() {
        return List.of("--busy-reply-threshold", "0");
    }

    /// These scripts test only the language and never access keys.
    @Override
    public final boolean touchesKeys() {
        return false;
    }

    @Override
    public final boolean mixesGenericCommands() {
        return false;
    }

    @Override
    public final boolean canMutate(String[] args) {
        return false;
    }

    @Override
    public final ReplyComparison comparison(String[] args) {
        return args[0].equals("EVAL") ? WITHOUT_ADDRESSES : ReplyComparison.EXACT;
    }

    private static String withoutAddresses(String reply) {
        return reply.replaceAll("0x[0-9a-f]{6,}", "0x").replaceAll("^\\$\\d+", "\\$");
    }

    /// Returns the bytes as a quoted Lua string literal.
    static String quote(String bytes) {
        var text = new StringBuilder("'");
        for (int i = 0; i < bytes.length(); i++) {
            char c = bytes.charAt(i);
            boolean isPlain = c >= ' ' && c < 127 && c != '\'' && c != '\\';
            if (isPlain) text.append(c);
            else text.append('\\').append("%03d".formatted((int) c));
        }
        return text.append('\'').toString();
    }
}
