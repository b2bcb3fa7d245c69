package hearsay.simulations.page;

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

/// The page as one file that needs nothing else: neither other files nor a network, and it may not
/// ask for any (its Content-Security-Policy says so). The same file is saved and served.
///
/// Its modules import each other by bare names, `hearsay/run`, which an import map leads to their
/// text within the file.
public final class Page {

    /// In the order of their dependencies, for readers; the browser needs none.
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
                    "lanes",
                    "shards",
                    "workers",
                    "overview",
                    "charts",
                    "curves",
                    "places",
                    "timers",
                    "pace",
                    "cluster",
                    "beliefs",
                    "events",
                    "answer",
                    "pair",
                    "play",
                    "whatif",
                    "probe",
                    "orders",
                    "live",
                    "spread",
                    "many",
                    "page");

    /// Where something is put into the page.
    private static final Pattern PLACE = Pattern.compile("\\$([A-Z]+)");

    /// What an address, a JSON text or a page gives another meaning.
    private static final Pattern NOT_IN_ADDRESS = Pattern.compile("[\\x00-\\x1f%#\"\\\\<]");

    private static final String CHARTS = "/META-INF/resources/webjars/uplot/";

    private Page() {}

    /// @param summary plain text for readers whose programs run no scripts, as a mail's preview
    /// @param data one JSON object, see [RunData]
    /// @param asksServer whether it was served, and may ask its server for more
    public static void write(
            String title, String summary, String data, boolean asksServer, Writer to)
            throws IOException {
        String charts = CHARTS + versionOfCharts();
        Map<String, String> parts =
                Map.of(
                        "CONNECT", asksServer ? "'self'" : "'none'",
                        "TITLE", escaped(title),
                        "SUMMARY", "<pre>" + escaped(summary) + "</pre>",
                        "LICENCE", text(charts + "/LICENSE").strip(),
                        "STYLE",
                                text(charts + "/dist/uPlot.min.css")
                                        + own("page.css")
                                        + own("live.css"),
                        "CHARTS", text(charts + "/dist/uPlot.iife.min.js"),
                        "MODULES", modules(),
                        // Texts of users are in it: none of them may end the element.
                        "DATA", data.replace("<", "\\u003c"));
        String page = own("page.html");
        Matcher place = PLACE.matcher(page);
        int written = 0;
        while (place.find()) {
            to.write(page, written, place.start() - written);
            to.write(Objects.requireNonNull(parts.get(place.group(1))));
            written = place.end();
        }
        to.write(page, written, page.length() - written);
    }

    /// What leads the modules' names to their text, for another page that shows runs: the content
    /// of an element `script` of the type `importmap`.
    public static String modules() {
        var map = new StringBuilder("{\"imports\":{");
        for (String module : MODULES) {
            if (!module.equals(MODULES.getFirst())) map.append(",\n");
            map.append("\"hearsay/").append(module).append("\":\"data:text/javascript,");
            map.append(escapedForAddress(own(module + ".js"))).append('"');
        }
        return map.append("}}").toString();
    }

    /// As the rest of an address that stands in a JSON text within the page. All else stays as it
    /// is, so that the file can be read, and packed well.
    private static String escapedForAddress(String text) {
        return NOT_IN_ADDRESS
                .matcher(text)
                .replaceAll(it -> "%%%02X".formatted((int) it.group().charAt(0)));
    }

    /// The looks of what the modules draw.
    public static String style() {
        return own("page.css");
    }

    /// As text of a page.
    public static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    private static String own(String file) {
        return text("/hearsay/simulations/page/" + file);
    }

    private static String versionOfCharts() {
        var properties = new Properties();
        try (InputStream in = open("/META-INF/maven/org.webjars.npm/uplot/pom.properties")) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty("version");
    }

    private static String text(String resource) {
        try (InputStream in = open(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InputStream open(String resource) {
        InputStream in = Page.class.getResourceAsStream(resource);
        if (in == null) throw new IllegalStateException("missing in the jar: " + resource);
        return in;
    }
}
