package hearsay.node.info;

import hearsay.node.resp.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;

/// The registry of INFO sections, which selects the sections for an `INFO …` request.
///
/// Source: Redis documentation of INFO.
public final class InfoSections {

    private record Registration(
            String title, boolean byDefault, InfoSection writer, Bytes heading, InfoText text) {}

    private static final byte[] CRLF = {'\r', '\n'};

    private final Map<String, Registration> sections = new LinkedHashMap<>();
    private final Map<String, LongSupplier> gauges = new LinkedHashMap<>();

    /// Appends a section, or replaces an existing one with the same title.
    ///
    /// @param title the heading, such as `Replication`
    /// @param byDefault whether INFO without arguments includes it
    public void register(String title, boolean byDefault, InfoSection section) {
        var heading = Bytes.of("# " + title + "\r\n");
        sections.put(
                title.toLowerCase(Locale.ROOT),
                new Registration(title, byDefault, section, heading, new InfoText(gauges)));
    }

    /// Replaces an existing section.
    public void replace(String title, InfoSection section) {
        var existing = sections.get(title.toLowerCase(Locale.ROOT));
        if (existing == null) throw new IllegalArgumentException("no section " + title);
        register(existing.title(), existing.byDefault(), section);
    }

    /// Registers the supplier of a named metric, whichever section it appears in.
    public void registerGauge(String name, LongSupplier supplier) {
        gauges.put(name, supplier);
    }

    /// Returns the INFO reply for the given arguments: section names, `default`, `all` or
    /// `everything`, ignoring case. Unknown names are ignored.
    public String render(List<String> args) {
        return new String(renderBytes(args), StandardCharsets.UTF_8);
    }

    /// Like [#render], in UTF-8.
    public byte[] renderBytes(List<String> args) {
        var names = new ArrayList<String>(args.size());
        for (var arg : args) names.add(arg.toLowerCase(Locale.ROOT));
        if (names.contains("module_list")) names.add("modules");
        boolean all = names.contains("all") || names.contains("everything");
        boolean defaults = names.isEmpty() || names.contains("default");
        var out = new ByteArrayOutputStream(all || defaults ? 8192 : 512);
        for (var entry : sections.entrySet()) {
            var section = entry.getValue();
            if (all || (defaults && section.byDefault) || names.contains(entry.getKey())) {
                if (out.size() > 0) out.writeBytes(CRLF);
                out.writeBytes(section.heading.array());
                out.writeBytes(section.text.render(section.writer));
            }
        }
        return out.toByteArray();
    }
}
