package hearsay.node.config;

import java.util.List;

/// Splits redis.conf or sentinel.conf into directives, and replaces each `include` with the
/// directives of its files.
///
/// A line is passed on before the next is read, because `dir` changes where a later include is
/// found.
public final class ConfigLines {

    /// Maximum include depth. In practice only a file that includes itself reaches it.
    private static final int MAX_INCLUDE_DEPTH = 32;

    /// The files to read, and the receiver of their directives. Names and text are byte strings.
    public interface Source {

        /// Returns the files that an `include` line names, in order.
        List<String> find(DirectiveLine include);

        String read(String file);

        /// @throws ConfigException with the reason for which the line is refused
        void accept(DirectiveLine line);
    }

    private final Source source;
    private boolean followsInclude;
    private boolean hasSave;
    private boolean hasSaveThatAddsUp;

    ConfigLines(Source source) {
        this.source = source;
    }

    /// @throws ConfigException with the first [refused line][ConfigException#line]
    public static void read(List<String> files, Source source) {
        var lines = new ConfigLines(source);
        lines.read(lines.concatenate(files), 0);
    }

    public static boolean isPattern(String path) {
        return path.contains("*") || path.contains("?") || path.contains("[");
    }

    ConfigText concatenate(List<String> files) {
        var text = new ConfigText();
        for (String file : files) text.append(file, source.read(file));
        return text;
    }

    void read(ConfigText text, int depth) {
        followsInclude = false;
        List<String> lines = text.lines();
        for (int i = 0; i < lines.size(); i++) {
            String content = ConfigTokenizer.trim(lines.get(i));
            if (content.isEmpty() || content.startsWith("#")) continue;
            List<String> words = ConfigTokenizer.split(content);
            DirectiveLine line = text.lineAt(i, content, words == null ? List.of() : words);
            if (content.contains("\0"))
                throw FatalErrors.of(
                        text.lineAt(i, "", List.of()),
                        "The line has zero bytes, as UTF-16 does: save the file as UTF-8");
            if (words == null)
                throw FatalErrors.of(line, "Unbalanced quotes in configuration line");
            if (isInclude(words)) include(line, depth);
            else if (!words.isEmpty()) accept(line);
        }
    }

    public static boolean isInclude(List<String> words) {
        return words.size() == 2 && ConfigTokenizer.toLowerCase(words.getFirst()).equals("include");
    }

    private void include(DirectiveLine line, int depth) {
        if (depth == MAX_INCLUDE_DEPTH)
            throw FatalErrors.of(
                    line, "Too many nested includes: check for a file that includes itself");
        read(concatenate(source.find(line)), depth + 1);
        followsInclude = true;
    }

    private void accept(DirectiveLine line) {
        try {
            if (ConfigTokenizer.toLowerCase(line.words().getFirst()).equals("save"))
                beforeSave(line);
            source.accept(line);
        } catch (ConfigException reason) {
            throw FatalErrors.of(line, reason.text());
        }
    }

    /// The `save` lines of a file add up. But Redis and Valkey take the end of an included file for
    /// the end of all files, so each later line replaces the save points, as CONFIG SET does. A
    /// `save ""` before the line has that effect on any receiver.
    private void beforeSave(DirectiveLine line) {
        if (hasSave && (followsInclude || !hasSaveThatAddsUp))
            source.accept(
                    new DirectiveLine(
                            List.of("save", ""),
                            line.text(),
                            line.number(),
                            line.file(),
                            line.numberInFile()));
        hasSave = true;
        hasSaveThatAddsUp |= !followsInclude;
    }
}
