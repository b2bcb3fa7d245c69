package hearsay.simulations.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The part of a manual page that a test generates. `-Dhearsay.write=docs` makes the tests rewrite
/// their sections before they check them.
record GeneratedSection(Path page) {

    private static final String BEGIN = "<!-- begin generated -->\n";
    private static final String END = "<!-- end generated -->";

    static GeneratedSection of(String page) {
        return new GeneratedSection(Checkout.ROOT.resolve(page));
    }

    /// Returns the section without its markers and surrounding blank lines.
    String read() throws IOException {
        var text = Files.readString(page);
        return text.substring(contentOffset(text), text.indexOf(END)).strip();
    }

    static boolean isRewriteRequested() {
        return System.getProperty("hearsay.write", "").equals("docs");
    }

    void rewriteIfRequested(String content) throws IOException {
        if (!isRewriteRequested()) return;
        var text = Files.readString(page);
        var before = text.substring(0, contentOffset(text));
        var after = text.substring(text.indexOf(END));
        Files.writeString(page, before + "\n" + content.strip() + "\n\n" + after);
    }

    private int contentOffset(String text) {
        int markerOffset = text.indexOf(BEGIN);
        if (markerOffset < 0 || text.indexOf(END) < markerOffset)
            throw new IllegalStateException(page + " has no generated section");
        return markerOffset + BEGIN.length();
    }
}
