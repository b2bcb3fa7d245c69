package hearsay.simulations.simulator.output.page;

import hearsay.simulations.console.FileException;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/// A page saved as a self-contained file.
public final class SavedPage {

    private final Path file;

    public SavedPage(Path file) {
        this.file = file;
    }

    /// Writes the HTML of a page.
    interface HtmlWriter {
        void writeTo(Writer out) throws IOException;
    }

    public void write(PageData data) throws IOException {
        write(out -> Page.write(data.title(), data.summary(), data.json(), false, out));
    }

    /// Writes a temporary file and renames it, so that no reader sees a partial page.
    void write(HtmlWriter html) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory != null) Files.createDirectories(directory);
        Path tempFile = file.resolveSibling(file.getFileName() + ".part");
        try {
            FileException.naming(
                    file,
                    () -> {
                        try (Writer out = Files.newBufferedWriter(tempFile)) {
                            html.writeTo(out);
                        }
                        Files.move(tempFile, file, StandardCopyOption.REPLACE_EXISTING);
                    });
        } finally {
            if (Files.isRegularFile(tempFile)) Files.delete(tempFile);
        }
    }
}
