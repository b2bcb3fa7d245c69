package hearsay.simulations.review.shell;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Translates POSIX regular expressions and shell patterns to Java's, and matches them with bounded
/// effort.
final class Patterns {

    private static final int MAX_READS = 2_000_000;

    private Patterns() {}

    /// @param isExtended false for a basic expression, in which `+?|(){}` need a backslash
    static String fromPosix(String expression, boolean isExtended) {
        var java = new StringBuilder();
        for (int i = 0; i < expression.length(); i++) {
            boolean isEscaped = expression.charAt(i) == '\\' && i + 1 < expression.length();
            char c = expression.charAt(isEscaped ? ++i : i);
            if (isEscaped
                    && (c == '<' || c == '>' || "sSwWb".indexOf(c) < 0 && Character.isLetter(c)))
                throw UnsupportedScriptException.uses("the pattern " + expression);
            boolean isInverted = !isExtended && "+?|(){}".indexOf(c) >= 0;
            java.append(isEscaped == isInverted ? "" : "\\").append(c);
        }
        return withJavaClasses(java.toString());
    }

    static String fromGlob(String glob) {
        if (glob.contains("[")) throw UnsupportedScriptException.uses("the pattern " + glob);
        var java = new StringBuilder();
        for (char c : glob.toCharArray())
            java.append(c == '*' ? "(?s:.*)" : c == '?' ? "(?s:.)" : Pattern.quote("" + c));
        return java.toString();
    }

    static String withJavaClasses(String expression) {
        String java =
                expression
                        .replace("[:space:]", "\\s")
                        .replace("[:blank:]", " \\t")
                        .replace("[:digit:]", "0-9")
                        .replace("[:alpha:]", "A-Za-z")
                        .replace("[:alnum:]", "A-Za-z0-9");
        if (java.contains("[:")) throw UnsupportedScriptException.uses("the pattern " + expression);
        return java;
    }

    /// Only a line feed ends a line, so `up$` does not match the `up\r` of INFO, as in grep.
    static Matcher matcher(String javaExpression, String text) {
        try {
            return Pattern.compile(UnknownText.requireKnown(javaExpression), Pattern.UNIX_LINES)
                    .matcher(new BoundedText(UnknownText.requireKnown(text)));
        } catch (PatternSyntaxException _) {
            throw UnsupportedScriptException.uses("the pattern " + javaExpression);
        }
    }

    /// Stops catastrophic backtracking.
    private static final class BoundedText implements CharSequence {

        private final String text;
        private int readCount;

        BoundedText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++readCount > MAX_READS)
                throw new UnsupportedScriptException("a pattern takes too long to match");
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
