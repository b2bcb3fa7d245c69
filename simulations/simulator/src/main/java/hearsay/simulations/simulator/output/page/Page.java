package hearsay.simulations.simulator.output.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes the page as one self-contained HTML file. It needs no other files and no network, and its
/// Content-Security-Policy forbids requesting any. The same file is both saved and served.
///
/// Its modules import each other by bare names such as `hearsay/run`, which an import map resolves
/// to their source within the file.
public final class Page {

    /// The JavaScript modules, in dependency order for human readers; the browser needs no order.
    static final List<String> MODULES =
            List.of(
                    "run",
                    "moment",
                    "theme",
                    "dom",
                    "tip",
                    "server",
                    "marks",
                    "axis",
                    "groups",
                    "activities",
                    "lanes",
                    "shards",
                    "workers",
                    "overview",
                    "charts",
                    "load",
                    "memory",
                    "curves",
                    "messages",
                    "redirects",
                    "layout",
                    "ring",
                    "discs",
                    "labels",
                    "flights",
                    "causes",
                    "tally",
                    "migrations",
                    "inspector",
                    "timers",
                    "pace",
                    "picture",
                    "beliefs",
                    "events",
                    "verdict",
                    "answer",
                    "pair",
                    "play",
                    "whatif",
                    "probe",
                    "orders",
                    "clientfaults",
                    "console",
                    "live",
                    "spread",
                    "many",
                    "steps",
                    "rules",
                    "sweepplot",
                    "sweep",
                    "page");

    /// Matches a placeholder in the page template.
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$([A-Z]+)");

    /// Matches characters that are special in a URL, in JSON or in HTML.
    private static final Pattern URL_UNSAFE = Pattern.compile("[\\x00-\\x1f%#\"\\\\<]");

    private static final String UPLOT_ROOT = "/META-INF/resources/webjars/uplot/";

    private Page() {}

    /// @param summary plain text for viewers that run no scripts, such as an email preview
    /// @param data one JSON object, see [RunData]
    /// @param isServed whether the page is served and may request more data from its server
    public static void write(
            String title, String summary, String data, boolean isServed, Writer out)
            throws IOException {
        String uplotPath = UPLOT_ROOT + uplotVersion();
        Map<String, String> substitutions =
                Map.of(
                        "CONNECT", isServed ? "'self'" : "'none'",
                        "TITLE", escapeHtml(title),
                        "SUMMARY", "<pre>" + escapeHtml(summary) + "</pre>",
                        "LICENCE", readResource(uplotPath + "/LICENSE").strip(),
                        "STYLE",
                                readResource(uplotPath + "/dist/uPlot.min.css")
                                        + readPageResource("page.css")
                                        + readPageResource("picture.css")
                                        + readPageResource("live.css")
                                        + readPageResource("steps.css"),
                        "CHARTS", readResource(uplotPath + "/dist/uPlot.iife.min.js"),
                        "MODULES", importMap(),
                        // The data contains user text, which must not be able to close the element.
                        "DATA", data.replace("<", "\\u003c"));
        String page = readPageResource("page.html");
        Matcher placeholder = PLACEHOLDER.matcher(page);
        int copiedUpTo = 0;
        while (placeholder.find()) {
            out.write(page, copiedUpTo, placeholder.start() - copiedUpTo);
            out.write(Objects.requireNonNull(substitutions.get(placeholder.group(1))));
            copiedUpTo = placeholder.end();
        }
        out.write(page, copiedUpTo, page.length() - copiedUpTo);
    }

    /// Returns the import map that resolves module names to their source, for other pages that show
    /// runs. It is the content of a `script` element of type `importmap`.
    public static String importMap() {
        var map = new StringBuilder("{\"imports\":{");
        for (String module : MODULES) {
            if (!module.equals(MODULES.getFirst())) map.append(",\n");
            map.append("\"hearsay/").append(module).append("\":\"data:text/javascript,");
            map.append(escapeForDataUrl(readPageResource(module + ".js"))).append('"');
        }
        return map.append("}}").toString();
    }

    /// Escapes text for a data URL inside JSON inside the page. All other characters are left alone
    /// so that the file stays readable and compresses well.
    private static String escapeForDataUrl(String text) {
        return URL_UNSAFE
                .matcher(text)
                .replaceAll(match -> "%%%02X".formatted((int) match.group().charAt(0)));
    }

    /// Returns the style sheet for the modules' output.
    public static String styleSheet() {
        return readPageResource("page.css") + readPageResource("picture.css");
    }

    /// Escapes text for HTML.
    public static String escapeHtml(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    private static String readPageResource(String file) {
        return readResource("/hearsay/simulations/simulator/output/page/" + file);
    }

    private static String uplotVersion() {
        var properties = new Properties();
        try (InputStream in =
                openResource("/META-INF/maven/org.webjars.npm/uplot/pom.properties")) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty("version");
    }

    private static String readResource(String resource) {
        try (InputStream in = openResource(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InputStream openResource(String resource) {
        InputStream in = Page.class.getResourceAsStream(resource);
        if (in == null) throw new IllegalStateException("missing in the jar: " + resource);
        return in;
    }
}
