package hearsay.node.config;

import java.util.List;

/// Splits redis.conf or sentinel.conf into directives, and replaces each `include` with the
/// directives of its files. It knows no other directive.
///
/// A line is passed on before the next is read, because `dir` changes where a later include is
/// found.
public final class ConfigLines {

    /// Maximum include depth. In practice only a file that includes itself reaches it.
    private static final int MAX_INCLUDE_DEPTH = 32;

    /// @param words byte strings
    /// @param number the line's number as Redis counts: through all files that one pattern matches
    public record Line(List<String> words, String text, int number, String file, int numberInFile) {

        public String location() {
            return "line " + numberInFile + " of " + file;
        }
    }

    /// The files to read, and the receiver of their directives. Names and text are byte strings.
    public interface Source {

        /// Returns the files that an `include` line names, in order.
        List<String> find(Line include);

        String read(String file);

        /// @throws ConfigException with the reason for which the line is refused
        void accept(Line line);
    }

    private ConfigLines() {}

    /// @throws ConfigException with the first [refused line][ConfigException#line]
    public static void read(List<String> files, Source source) {
        read(concatenate(files, source), source, 0);
    }

    public static boolean isPattern(String path) {
        return path.contains("*") || path.contains("?") || path.contains("[");
    }

    static ConfigText concatenate(List<String> files, Source source) {
        var text = new ConfigText();
        for (String file : files) text.append(file, source.read(file));
        return text;
    }

    static void read(ConfigText text, Source source, int depth) {
        List<String> lines = text.lines();
        for (int i = 0; i < lines.size(); i++) {
            String content = ConfigTokenizer.trim(lines.get(i));
            if (content.isEmpty() || content.startsWith("#")) continue;
            List<String> words = ConfigTokenizer.split(content);
            Line line = text.lineAt(i, content, words == null ? List.of() : words);
            if (content.contains("\0"))
                throw RedisConf.fatalError(
                        text.lineAt(i, "", List.of()),
                        "The line has zero bytes, as UTF-16 does: save the file as UTF-8");
            if (words == null)
                throw RedisConf.fatalError(line, "Unbalanced quotes in configuration line");
            if (isInclude(words)) include(line, source, depth);
            else if (!words.isEmpty()) accept(line, source);
        }
    }

    public static boolean isInclude(List<String> words) {
        return words.size() == 2 && ConfigTokenizer.toLowerCase(words.getFirst()).equals("include");
    }

    private static void include(Line line, Source source, int depth) {
        if (depth == MAX_INCLUDE_DEPTH)
            throw RedisConf.fatalError(
                    line, "Too many nested includes: check for a file that includes itself");
        read(concatenate(source.find(line), source), source, depth + 1);
    }

    private static void accept(Line line, Source source) {
        try {
            source.accept(line);
        } catch (ConfigException reason) {
            throw RedisConf.fatalError(line, reason.text());
        }
    }
}
