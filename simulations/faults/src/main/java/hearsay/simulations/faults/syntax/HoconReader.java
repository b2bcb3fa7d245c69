package hearsay.simulations.faults.syntax;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.File;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Parses the HOCON of users. The library by itself would fetch an included URL, and would drop a
/// missing file without a word.
///
/// | statement | looks |
/// |---|---|
/// | `include "a.conf"` | beside the including file, then on the class path |
/// | `include file("a.conf")` | in the working directory, then beside the including file |
/// | `include classpath("a.conf")` | on the class path |
/// | `include url("…")` | like `file` if the URL is that of a local file; otherwise nowhere |
public final class HoconReader {

    private static final Pattern URL_SCHEME = Pattern.compile("(?i)(file|jar):|[a-z]+://");
    private static final List<String> EXTENSIONS = List.of(".conf", ".json", ".properties");
    private static final String NOT_ON_CLASS_PATH = "it is not on the class path";
    private static final int MAX_DEPTH = 20;

    /// Files that each include the next one several times would be read millions of times.
    private static final int MAX_INCLUDES = 1_000;

    private final Consumer<Path> fileCheck;
    private final BiConsumer<String, String> lint;

    private int includeCount;

    /// @param fileCheck is called before an included file is read, and throws
    ///   [IllegalArgumentException] to refuse it
    /// @param lint is given the text and the name of each file that is included by its plain name
    public HoconReader(Consumer<Path> fileCheck, BiConsumer<String, String> lint) {
        this.fileCheck = fileCheck;
        this.lint = lint;
    }

    public HoconReader() {
        this(_ -> {}, (_, _) -> {});
    }

    /// Parses a value from a command line or a request, which can include nothing.
    ///
    /// @throws ConfigException if it is invalid
    public static Config parseInline(String text, String source) {
        return ConfigFactory.parseString(
                text, new HoconReader().new Includer(Kind.INLINE, source, text, 0).options());
    }

    /// Parses the text of a file, without resolving its substitutions.
    ///
    /// @throws ConfigException for a syntax error
    /// @throws InvalidScenarioException if something cannot be included
    public Config parse(String text, String file) {
        return ConfigFactory.parseString(text, new Includer(Kind.FILE, file, text, 0).options());
    }

    private enum Kind {
        INLINE,
        FILE,
        /// Reached through `file(…)`. Released files of this kind may use all of HOCON, such as a
        /// repeated key, so they get no lint.
        UNLINTED_FILE,
        RESOURCE
    }

    /// Resolves the includes of one text. The library uses its own code for each of these
    /// interfaces that an includer lacks.
    private final class Includer
            implements ConfigIncluder,
                    ConfigIncluderFile,
                    ConfigIncluderURL,
                    ConfigIncluderClasspath {
        private final Kind kind;
        private final String source;
        private final String text;
        private final int depth;

        Includer(Kind kind, String source, String text, int depth) {
            HoconLimits.requireParsable(text, source);
            this.kind = kind;
            this.source = source;
            this.text = text;
            this.depth = depth;
        }

        ConfigParseOptions options() {
            var options = ConfigParseOptions.defaults().setIncluder(this).setAllowMissing(false);
            return kind == Kind.RESOURCE
                    ? options.setClassLoader(includeLoader())
                    : options.setOriginDescription(source);
        }

        @Override
        public ConfigIncluder withFallback(ConfigIncluder fallback) {
            return this;
        }

        @Override
        public ConfigObject include(ConfigIncludeContext context, String name) {
            return attempt(
                    name,
                    () -> URL_SCHEME.matcher(name).lookingAt() ? readUrl(name) : readSibling(name));
        }

        @Override
        public ConfigObject includeFile(ConfigIncludeContext context, File file) {
            return attempt(file.toString(), () -> readFile(file.toPath()));
        }

        @Override
        public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
            return attempt(url.toString(), () -> readUrl(url.toString()));
        }

        @Override
        public ConfigObject includeResources(ConfigIncludeContext context, String name) {
            return attempt(name, () -> readResource(name, NOT_ON_CLASS_PATH));
        }

        private ConfigObject attempt(String name, Supplier<ConfigObject> reader) {
            if (kind == Kind.INLINE)
                throw new ConfigException.Parse(
                        ConfigOriginFactory.newSimple(source), "include works only in a file");
            if (depth == MAX_DEPTH)
                throw error(name, "the files include each other; remove one include");
            if (++includeCount > MAX_INCLUDES)
                throw error(
                        name,
                        "there are more than %s includes; merge some files"
                                .formatted(MAX_INCLUDES));
            try {
                return reader.get();
            } catch (InputException | IllegalArgumentException e) {
                throw error(name, String.valueOf(e.getMessage()));
            }
        }

        private ConfigObject readSibling(String name) {
            Path sibling = Path.of(source).resolveSibling(name);
            if (kind == Kind.RESOURCE) return readResource(sibling.toString(), NOT_ON_CLASS_PATH);
            List<Path> files = find(sibling);
            return files.isEmpty()
                    ? readResource(name, "there is no file " + sibling)
                    : readAll(files, kind);
        }

        /// Java fetches a `file:` URL with a host by FTP.
        private ConfigObject readUrl(String url) {
            String path =
                    URI.create(url.replace(" ", "%20"))
                            .getSchemeSpecificPart()
                            .replaceFirst("^//(localhost)?/", "/");
            if (!url.startsWith("file:") || path.startsWith("//"))
                throw new IllegalArgumentException(
                        "Hearsay fetches no URL; save the file beside this one, and include it by its name");
            return readFile(Path.of(path));
        }

        private ConfigObject readFile(Path path) {
            List<Path> files = find(path);
            if (files.isEmpty() && kind != Kind.RESOURCE)
                files = find(Path.of(source).resolveSibling(path));
            if (files.isEmpty()) throw missing("there is no such file");
            return readAll(files, Kind.UNLINTED_FILE);
        }

        private static IllegalArgumentException missing(String reason) {
            return new IllegalArgumentException(
                    reason + "; correct the name, or remove the include");
        }

        private ConfigObject readResource(String name, String reasonIfMissing) {
            String resource = name.replaceFirst("^/", "");
            try {
                return ConfigFactory.parseResourcesAnySyntax(
                                resource,
                                new Includer(Kind.RESOURCE, resource, "", depth + 1).options())
                        .root();
            } catch (ConfigException.IO _) {
                throw missing(reasonIfMissing);
            }
        }

        private ConfigObject readAll(List<Path> files, Kind fileKind) {
            ConfigObject merged = ConfigFactory.empty().root();
            for (Path file : files.reversed()) merged = read(file, fileKind).withFallback(merged);
            return merged;
        }

        private ConfigObject read(Path file, Kind fileKind) {
            fileCheck.accept(file);
            String name = file.toString();
            if (name.endsWith(".json"))
                HoconLimits.requireParsable(TextFileReader.readPasted(file), name);
            // These formats have no includes.
            if (name.endsWith(".json") || name.endsWith(".properties"))
                return ConfigFactory.parseFile(
                                file.toFile(), ConfigParseOptions.defaults().setAllowMissing(false))
                        .root();
            String content = TextFileReader.read(file);
            if (fileKind == Kind.FILE) lint.accept(content, name);
            var options = new Includer(fileKind, name, content, depth + 1).options();
            return ConfigFactory.parseString(content, options).root();
        }

        /// The library does not pass on the line of an include, so this searches for the name.
        private InvalidScenarioException error(String name, String reason) {
            int line = (int) text.substring(0, text.indexOf('"' + name + '"') + 1).lines().count();
            return new InvalidScenarioException(
                    List.of(
                            new InvalidScenarioException.Problem(
                                    source,
                                    line,
                                    "cannot include '%s': %s".formatted(name, reason))));
        }
    }

    /// As in the library, a name without an extension stands for the files of all formats.
    private static List<Path> find(Path path) {
        List<Path> files =
                EXTENSIONS.stream()
                        .map(extension -> Path.of(path + extension))
                        .filter(Files::isRegularFile)
                        .toList();
        boolean isExact =
                files.isEmpty() || EXTENSIONS.stream().anyMatch(path.toString()::endsWith);
        return isExact ? Stream.of(path).filter(Files::isRegularFile).toList() : files;
    }

    /// Returns the class loader for `include`. It also finds the built-in scenarios, which the test
    /// kit keeps off the user's class path.
    private static ClassLoader includeLoader() {
        return new ClassLoader(Thread.currentThread().getContextClassLoader()) {
            @Override
            public Enumeration<URL> getResources(String name) {
                List<URL> found = getParent().resources(name).toList();
                if (found.isEmpty())
                    found = HoconReader.class.getClassLoader().resources(name).toList();
                // Two copies of a built-in scenario cannot be merged, because they use parameters.
                boolean isBuiltIn = name.startsWith("scenarios/") && !found.isEmpty();
                return Collections.enumeration(isBuiltIn ? List.of(found.getFirst()) : found);
            }
        };
    }
}
