package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.ConfigOriginFactory;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.TargetSelectorText;
import hearsay.simulations.faults.syntax.FaultKeywords;
import hearsay.simulations.faults.syntax.HoconLimits;
import hearsay.simulations.faults.syntax.ScenarioErrors;
import hearsay.simulations.faults.text.TextFileReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks a scenario file for syntax errors before the HOCON library parses it.
///
/// The library silently accepts some mistakes: if a list is defined twice it drops the first, and
/// two faults without a comma between them are merged. It explains others in terms that mean
/// nothing to a scenario's author. Anything that this class does not recognize is left to the
/// library.
final class SyntaxLint {

    private static final char END = 0;

    /// Characters that HOCON reserves outside quotes, except those with a meaning here.
    private static final String RESERVED = "`^?!@*&\\+";

    /// Matches the start of a field. A quoted key may contain any character.
    private static final Pattern KEY =
            Pattern.compile("\"|[\\p{L}\\p{N}_-]++(?:[. ][\\p{L}\\p{N}_-]++)*+\\s*(\\+?=|:|$)");

    private static final Pattern NEXT_KEY = Pattern.compile("[\\w.-]+[ \t]*[={:]");

    private static final Pattern SUBSTITUTION =
            Pattern.compile("\\$\\{\\??[ \t]*[\\p{L}\\p{N}_-]+(\\.[\\p{L}\\p{N}_-]+)*[ \t]*}");

    private static final String TYPOGRAPHIC_QUOTES = "“”„‟«»";

    /// The first definition of a key, in the enclosing object or one merged with it.
    ///
    /// @param line the line of the first definition
    /// @param isObject whether the value is an object, which later definitions can extend
    private record Definition(int line, boolean isObject) {}

    /// The most recently parsed field and its end offset.
    private record Field(String key, String value, int line, int end) {}

    private final String text;
    private final String file;
    private final ScenarioErrors errors;
    private int position;
    private int line = 1;
    private int lastErrorLine;
    private Field previous = new Field("", "", 0, 0);

    private SyntaxLint(String text, String file, ScenarioErrors errors) {
        this.text = TextFileReader.withPlainSpaces(text);
        this.file = file;
        this.errors = errors;
    }

    static void report(String text, String file, ScenarioErrors errors) {
        HoconLimits.requireParsable(text, file);
        var lint = new SyntaxLint(text, file, errors);
        lint.skipBlankLines();
        boolean isInBraces = lint.consume("{");
        lint.checkFields(isInBraces ? '}' : END, lint.line, "", new HashMap<>());
    }

    // ---- Objects and lists. ----

    /// @param definitions the keys seen so far, by path such as `world.masters`; never iterated
    private void checkFields(
            char closing, int openingLine, String path, Map<String, Definition> definitions) {
        checkLeadingComma();
        while (hasMoreElements(closing, '{', openingLine)) checkField(path, definitions);
    }

    private void checkList(int openingLine) {
        checkLeadingComma();
        while (hasMoreElements(']', '[', openingLine)) {
            int before = position;
            value("", "", new HashMap<>(), true);
            if (position == before) position++;
        }
    }

    /// Returns whether another field or element follows before the closing delimiter.
    private boolean hasMoreElements(char closing, char opening, int openingLine) {
        skipSeparators();
        while (closing == END && (peek() == '}' || peek() == ']')) {
            report(line, "'%s' has no opening bracket; remove it".formatted(peek()));
            position++;
            skipSeparators();
        }
        char next = peek();
        if (next == END) {
            if (closing != END)
                report(
                        openingLine,
                        "'%s' is not closed; expected '%s'".formatted(opening, closing));
            return false;
        }
        if (next == closing) {
            position++;
            return false;
        }
        if (next != '}' && next != ']') return true;
        report(
                line,
                "'%s' does not close the '%s' of line %s; expected '%s'"
                        .formatted(next, opening, openingLine, closing));
        return false;
    }

    private void checkLeadingComma() {
        skipBlankLines();
        if (peek() == ',') report(line, "a comma with nothing before it; remove it");
    }

    private void skipSeparators() {
        skipBlankLines();
        while (consume(",")) {
            skipBlankLines();
            if (peek() == ',') report(line, "a comma with nothing before it; remove it");
        }
    }

    // ---- Fields. ----

    private void checkField(String path, Map<String, Definition> definitions) {
        int startLine = line;
        int start = position;
        String token = readKey();
        boolean isInclude = text.substring(start, position).matches("include(\\s*\"|\\s+[a-z]).*");
        if (isInclude) return;
        boolean isAppend = consume("+=");
        boolean hasSeparator = isAppend || consumeSeparator();
        if (!hasSeparator) {
            reportMissingSeparator(token, start, startLine);
            if (position == start) position++;
            return;
        }
        if (!KEY.matcher(text.substring(start, position)).lookingAt())
            report(
                    startLine,
                    "'%s' is not a valid key; expected letters, digits and hyphens"
                            .formatted(token));
        String fullPath = path.isEmpty() ? token : path + "." + token;
        int from = position;
        // += appends a list element, which is not merged with anything.
        boolean isObject =
                value(token, fullPath, isAppend ? new HashMap<>() : definitions, false)
                        && !isAppend;
        String value = text.substring(from, position).strip();
        previous = new Field(token, value, line, position);
        Definition firstDefinition =
                definitions.putIfAbsent(fullPath, new Definition(startLine, isObject));
        if (firstDefinition == null || firstDefinition.isObject() && isObject) return;
        String expected =
                isAppend || value.startsWith("[")
                        ? "a single list, as in %s = [{ … }, { … }]".formatted(token)
                        : "it once, with separate braces for each further entry";
        String overridden =
                firstDefinition.line() == startLine
                        ? "the first"
                        : "that of line " + firstDefinition.line();
        report(
                startLine,
                "'%s' is defined twice, and %s would be ignored; expected %s"
                        .formatted(token, overridden, expected));
    }

    /// Consumes the separator after a key. An opening brace also counts, and may be on its own
    /// line.
    private boolean consumeSeparator() {
        int keyEnd = position;
        int keyLine = line;
        skipBlankLines();
        if (consume("=") || consume(":") || peek() == '{') return true;
        position = keyEnd;
        line = keyLine;
        return false;
    }

    private String readKey() {
        var token = new StringBuilder();
        while (peek() != END
                && "=:{}[],#\n".indexOf(peek()) < 0
                && !lookingAt("+=")
                && !lookingAt("//")) {
            if (peek() == '"') token.append(readQuoted());
            else token.append(text.charAt(position++));
        }
        return token.toString().strip();
    }

    /// Reports a key without an equals sign, or a fragment that a comma split off the previous
    /// value.
    private void reportMissingSeparator(String token, int start, int startLine) {
        if (token.isEmpty()) {
            report(startLine, "found '%s' where a key is expected".formatted(peek()));
            return;
        }
        String before = previous.value();
        boolean followsComma =
                previous.line() == startLine
                        && text.substring(previous.end(), start).strip().equals(",");
        String joined = before + text.substring(previous.end(), start) + token;
        if (followsComma && isTarget(previous.key(), before) && isTarget(previous.key(), token)) {
            report(
                    startLine,
                    "a list of targets must be in quotes; expected %s = \"%s\""
                            .formatted(previous.key(), joined));
        } else if (followsComma && joined.matches("-?[0-9]+,[0-9]+ ?[a-zµ%]*")) {
            report(
                    startLine,
                    "'%s' has a comma; expected %s".formatted(joined, withoutComma(joined)));
        } else if (followsComma && isDuration(before) && isDuration(token)) {
            report(
                    startLine,
                    "a range of durations must be in brackets; expected %s = [%s]"
                            .formatted(previous.key(), joined));
        } else if (followsComma && previous.key().equals("about")) {
            report(
                    startLine,
                    "text with a comma must be in quotes; expected about = \"%s\""
                            .formatted(joined));
        } else if (token.matches("(;|--|/\\*|%|').*")) {
            report(
                    startLine,
                    "'%s' is not a scenario keyword; expected # before a comment".formatted(token));
        } else if (token.matches("[a-z-]+\\s.*")) {
            String[] parts = token.split("\\s+", 2);
            report(
                    startLine,
                    "'%s' has no equals sign; expected %s = %s"
                            .formatted(token, parts[0], parts[1]));
        } else {
            report(
                    startLine,
                    "'%s' has no value; expected %s = …, or # before a comment"
                            .formatted(token, token));
        }
    }

    /// Suggests the number without its comma. Three digits after the comma may mean a thousands
    /// separator.
    private static String withoutComma(String number) {
        String withDecimalPoint = number.replace(',', '.');
        boolean isThousands = number.matches("-?[1-9][0-9]{0,2},[0-9]{3}.*");
        return isThousands
                ? number.replace(",", "") + ", or " + withDecimalPoint + " for a fraction"
                : withDecimalPoint;
    }

    private static boolean isTarget(String token, String value) {
        return FaultKeywords.PARSERS.containsKey(token)
                && canParse(TargetSelectorText::parse, value);
    }

    private static boolean isDuration(String value) {
        return canParse(Quantities::parseDuration, value);
    }

    private static boolean canParse(Consumer<String> parser, String value) {
        try {
            parser.accept(value);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    // ---- Values, which may consist of several pieces. ----

    /// @return whether the value consists only of objects
    private boolean value(
            String token, String path, Map<String, Definition> definitions, boolean isInList) {
        if (!isInList && isValueMissing()) {
            report(line, "'%s' has no value; expected %s = …".formatted(token, token));
            return false;
        }
        List<Character> pieces = new ArrayList<>();
        int lastTokenStart = position;
        while (true) {
            skipBlanks();
            char next = peek();
            if (next == END || ",\n#}]".indexOf(next) >= 0 || lookingAt("//")) break;
            int startLine = line;
            switch (next) {
                case '{' -> {
                    if (isInList && pieces.contains('{'))
                        report(line, "a comma is missing between '}' and '{'; expected }, {");
                    if (isNextField(pieces)) return reportMissingComma(lastTokenStart);
                    checkTextBefore(pieces, lastTokenStart);
                    position++;
                    checkFields(
                            '}',
                            startLine,
                            isInList ? "" : path,
                            isInList ? new HashMap<>() : definitions);
                }
                case '[' -> {
                    checkTextBefore(pieces, lastTokenStart);
                    position++;
                    checkList(startLine);
                }
                case '"' -> {
                    lastTokenStart = position;
                    readQuoted();
                }
                case '$' -> {
                    lastTokenStart = position;
                    checkSubstitution();
                }
                case '=', ':' -> {
                    boolean isProse = next == ':' && !pieces.contains('"');
                    if (isNextField(pieces) && !isProse) return reportMissingComma(lastTokenStart);
                    reportNeedsQuotes(token, next);
                }
                default -> {
                    lastTokenStart = position;
                    skipUnquoted(token);
                }
            }
            pieces.add(next);
        }
        boolean isObject = !pieces.isEmpty() && pieces.stream().allMatch(piece -> piece == '{');
        boolean hasBraces = pieces.contains('{') || pieces.contains('[');
        if (hasBraces && "{[$".indexOf(pieces.getLast()) < 0) {
            String rest = text.substring(lastTokenStart, position).strip();
            char closing = pieces.contains('[') ? ']' : '}';
            report(
                    line,
                    "unexpected '%s' after '%s'; expected a comma, or nothing"
                            .formatted(rest, closing));
        }
        return isObject;
    }

    /// Returns whether the value is missing: nothing follows, or the next field starts on a later
    /// line.
    private boolean isValueMissing() {
        int keyLine = line;
        int separatorEnd = position;
        skipBlankLines();
        boolean isNextWord =
                line > keyLine
                        && NEXT_KEY.matcher(text).region(position, text.length()).lookingAt();
        if (!isNextWord && peek() != END && ",}]".indexOf(peek()) < 0) return false;
        position = separatorEnd;
        line = keyLine;
        return true;
    }

    /// Returns whether the last word follows a value and therefore is the key of the next field.
    private static boolean isNextField(List<Character> pieces) {
        return pieces.size() > 1 && "{[".indexOf(pieces.getLast()) < 0;
    }

    private boolean reportMissingComma(int token) {
        String next = text.substring(token, position).strip();
        report(line, "a comma is missing before '%s'; add one".formatted(next));
        position = token;
        return false;
    }

    /// Reports text directly before an object or list, which cannot form one value.
    private void checkTextBefore(List<Character> pieces, int token) {
        if (pieces.isEmpty() || "{[$".indexOf(pieces.getLast()) >= 0) return;
        String before = text.substring(token, position).strip();
        report(
                line,
                "unexpected '%s' before '%s'; expected a closing ']' or '}' before it, or one bracket less"
                        .formatted(before, peek()));
    }

    /// Consumes unquoted text up to the next blank or special character.
    private void skipUnquoted(String token) {
        if (TYPOGRAPHIC_QUOTES.indexOf(peek()) >= 0)
            report(line, "'%s' is not a quotation mark here; expected \"".formatted(peek()));
        while (peek() != END && " \t\u00A0,\n#{}[]\"$=:".indexOf(peek()) < 0 && !lookingAt("//")) {
            if (RESERVED.indexOf(peek()) >= 0) reportNeedsQuotes(token, peek());
            else position++;
        }
    }

    private void reportNeedsQuotes(String token, char ch) {
        String example = token.isEmpty() ? "\"…\"" : token + " = \"…\"";
        report(line, "'%s' is allowed only in quotes; expected %s".formatted(ch, example));
        position++;
    }

    private void checkSubstitution() {
        Matcher matcher = SUBSTITUTION.matcher(text).region(position, text.length());
        if (matcher.lookingAt()) {
            position = matcher.end();
            return;
        }
        if (consume("${")) {
            report(line, "'${' is not followed by a name and '}'; expected ${name}");
            while (peek() != END && ",}\n".indexOf(peek()) < 0) position++;
            consume("}");
            return;
        }
        int start = ++position;
        while (Character.isLetterOrDigit(peek()) || peek() == '-' || peek() == '_') position++;
        String name = text.substring(start, position);
        report(
                line,
                "'$%s' lacks its braces; expected ${%s}, or quotes if no parameter is meant"
                        .formatted(name, name.isEmpty() ? "name" : name));
    }

    /// Consumes a quoted string, up to the end of the line if it is not closed.
    private String readQuoted() {
        if (lookingAt("\"\"\"")) {
            int end = text.indexOf("\"\"\"", position + 3);
            String inside = end < 0 ? text.substring(position) : text.substring(position + 3, end);
            if (end < 0) report(line, "three quotes are not closed; expected three more");
            line += (int) inside.chars().filter(ch -> ch == '\n').count();
            position = end < 0 ? text.length() : end + 3;
            while (peek() == '"') position++;
            return inside;
        }
        int start = ++position;
        while (peek() != '"') {
            if (peek() == END || peek() == '\n') {
                String rest = text.substring(start, position).strip();
                report(
                        line,
                        "the quote before '%s' is not closed; expected another \"".formatted(rest));
                return rest;
            }
            position++;
            boolean isEscape = text.charAt(position - 1) == '\\';
            if (isEscape && peek() != END && peek() != '\n') position++;
        }
        return text.substring(start, position++);
    }

    // ---- Characters. ----

    private void skipBlankLines() {
        while (true) {
            skipBlanks();
            if (peek() == '#' || lookingAt("//")) {
                while (peek() != END && peek() != '\n') position++;
            } else if (peek() == '\n') {
                line++;
                position++;
            } else {
                return;
            }
        }
    }

    private void skipBlanks() {
        while (peek() != '\n'
                && (Character.isWhitespace(peek())
                        || Character.isSpaceChar(peek())
                        || peek() == '\uFEFF')) position++;
    }

    private boolean consume(String token) {
        boolean matches = lookingAt(token);
        if (matches) position += token.length();
        return matches;
    }

    private boolean lookingAt(String token) {
        return text.startsWith(token, position);
    }

    private char peek() {
        return position < text.length() ? text.charAt(position) : END;
    }

    /// Reports at most one error per line, because follow-up errors would only confuse.
    private void report(int lineNumber, String message) {
        if (lineNumber == lastErrorLine) return;
        lastErrorLine = lineNumber;
        errors.add(ConfigOriginFactory.newSimple(file).withLineNumber(lineNumber), message);
    }
}
