package hearsay.simulations.faults.syntax;

import hearsay.node.acl.AclFile;
import hearsay.node.config.ByteStrings;
import hearsay.node.config.ConfigException;
import hearsay.node.config.ConfigFileDecoder;
import hearsay.node.config.ConfigLines;
import hearsay.node.config.ConfigTokenizer;
import hearsay.node.config.DirectiveLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.disk.FileNames;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.faults.text.TextFileReader;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Reads a redis.conf or sentinel.conf that may have been copied from another machine. Its lines
/// come from the node's reader, and only the search for the files that it names differs.
///
/// A file is first looked for where a server would open it. Then it is looked for beside the file
/// that names it and beside the first file, with ever fewer of its directories:
/// `/etc/redis/conf.d/*.conf` is also found as `conf.d/*.conf`. Paths are byte strings here.
public final class CopiedConfig implements ConfigLines.Source {

    private static final int MAX_DIRECTIVES = 10_000;
    private static final int MAX_FILES = 1_000;

    private final DiskConfigFiles disk =
            new DiskConfigFiles(FileNames.workingDirectory(), InputStream.nullInputStream());
    private final String firstFile;
    private final Consumer<Path> fileCheck;
    private final List<FileLine> lines = new ArrayList<>();
    private final List<String> unmatchedPatterns = new ArrayList<>();

    /// The directory that `dir` has entered, with its slash; empty for the working directory.
    private String directory = "";

    private int fileCount;

    /// @param fileCheck may refuse any file before it is read
    CopiedConfig(Path file, Consumer<Path> fileCheck) {
        firstFile = ByteStrings.of(file.toString());
        this.fileCheck = fileCheck;
    }

    /// Returns the directives that one line of a file includes; empty if it is no `include`, or
    /// they cannot be read. Pasted text may come from any machine, so a pattern must match here.
    public static Optional<List<FileLine>> follow(
            String line, Path file, Consumer<Path> fileCheck) {
        List<String> words = ConfigTokenizer.split(ByteStrings.of(line));
        if (words == null || !ConfigLines.isInclude(words)) return Optional.empty();
        var config = new CopiedConfig(file, fileCheck);
        try {
            List<FileLine> lines =
                    config.readAll(
                            config.find(new DirectiveLine(words, line, 0, config.firstFile, 0)));
            return config.unmatchedPatterns.isEmpty() ? Optional.of(lines) : Optional.empty();
        } catch (InputException _) {
            return Optional.empty();
        }
    }

    /// Returns the directives of the file, with those of its includes in their place.
    List<FileLine> readAll() {
        return readAll(List.of(firstFile));
    }

    private List<FileLine> readAll(List<String> files) {
        try {
            ConfigLines.read(files, this);
            return lines;
        } catch (ConfigException e) {
            throw FileLine.of(e.line().orElseThrow()).error(e.reason());
        }
    }

    List<String> unmatchedPatterns() {
        return unmatchedPatterns;
    }

    /// Returns the users of the file that an `aclfile` line names, as lines of a redis.conf.
    List<FileLine> readUsers(FileLine directive) {
        String file = findFile(ByteStrings.of(directive.value()), directive);
        List<FileLine> users = new ArrayList<>();
        int number = 0;
        for (String text : read(file).split("\n", -1)) {
            number++;
            if (text.isBlank()) continue;
            List<String> words = AclFile.split(text);
            var line =
                    new FileLine(
                            words.stream()
                                    .map(String::strip)
                                    .filter(word -> !word.isEmpty())
                                    .map(ByteStrings::toText)
                                    .toList(),
                            ByteStrings.toText(file),
                            number);
            if (text.contains("\0"))
                throw line.error("the line has zero bytes, as UTF-16 does; save the file as UTF-8");
            requirePlainName(line);
            if (words.size() < 2 || !words.getFirst().equals("user") || words.get(1).isEmpty())
                throw line.error(
                        "expected 'user NAME RULES', in lower case and with spaces. An ACL file has no comments");
            users.add(line);
        }
        return users;
    }

    @Override
    public List<String> find(DirectiveLine include) {
        FileLine line = FileLine.of(include);
        String path = include.words().get(1);
        if (fileCount > MAX_FILES)
            throw line.error("more than %s files are included".formatted(MAX_FILES));
        return ConfigLines.isPattern(path)
                ? findMatches(path, line)
                : List.of(findFile(path, line));
    }

    private String findFile(String path, FileLine line) {
        return candidates(path, line, 1).stream()
                .filter(file -> Files.isRegularFile(FileNames.toPath(file)))
                .findFirst()
                .orElseThrow(() ->
                        line.error(
                                "the file %s does not exist; put it beside this file, or remove the line"
                                        .formatted(line.value())));
    }

    private List<String> findMatches(String pattern, FileLine line) {
        List<String> withDirectory = candidates(pattern, line, pattern.contains("/") ? 2 : 1);
        for (String candidate : withDirectory) {
            List<String> matches = disk.glob(candidate);
            if (!matches.isEmpty()) return matches;
        }
        if (withDirectory.stream().anyMatch(each -> disk.hasDirectory(directoryOf(each)))) {
            unmatchedPatterns.add(line.value());
            return List.of();
        }
        // Without its directory, a pattern such as *.conf matches the including file too.
        List<String> including = List.of(firstFile, ByteStrings.of(line.file()));
        return candidates(pattern, line, 1).stream()
                .map(disk::glob)
                .filter(matches -> !matches.isEmpty() && Collections.disjoint(matches, including))
                .findFirst()
                .orElseThrow(() ->
                        line.error(
                                "the directory of %s does not exist; put it beside this file, or remove the line"
                                        .formatted(line.value())));
    }

    /// @param minNames the least number of names that a candidate keeps of the path
    private List<String> candidates(String path, FileLine line, int minNames) {
        if (resolve(path).contains("\0")) throw line.error("a path cannot have a zero byte");
        List<String> candidates = new ArrayList<>(List.of(resolve(path)));
        List<String> names =
                Stream.of(path.split("/", -1)).filter(name -> !name.isEmpty()).toList();
        for (int from = 0; from <= names.size() - minNames; from++)
            for (String file : List.of(ByteStrings.of(line.file()), firstFile))
                candidates.add(
                        directoryOf(file) + String.join("/", names.subList(from, names.size())));
        return candidates;
    }

    private String resolve(String path) {
        return path.startsWith("/") ? path : directory + path;
    }

    private static String directoryOf(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    @Override
    public String read(String name) {
        fileCount++;
        Path file = name.chars().allMatch(c -> c < 0x80) ? Path.of(name) : FileNames.toPath(name);
        fileCheck.accept(file);
        return ConfigFileDecoder.of(TextFileReader.readBytes(file));
    }

    @Override
    public void accept(DirectiveLine line) {
        FileLine directive = FileLine.of(line);
        requirePlainName(directive);
        if (lines.size() == MAX_DIRECTIVES)
            throw directive.error("there are more than %s directives".formatted(MAX_DIRECTIVES));
        if (directive.name().equals("dir")) directory = resolve(line.words().getLast()) + "/";
        lines.add(directive);
    }

    /// An editor's space is the usual cause. The rest of such a name may be a password.
    private static void requirePlainName(FileLine line) {
        OptionalInt foreign = line.name().codePoints().filter(c -> c < ' ' || c > '~').findFirst();
        if (foreign.isPresent())
            throw line.error(
                    "the directive's name has the character U+%04X; type the line again"
                            .formatted(foreign.getAsInt()));
    }
}
