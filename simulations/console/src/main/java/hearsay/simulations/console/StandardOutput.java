package hearsay.simulations.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Standard output. A closed pipe is no error, because a reader such as `head` may leave when it
/// has seen enough.
public final class StandardOutput extends TerminalWriter {

    // The file types of stat(2).
    private static final int S_IFMT = 0xF000;
    private static final int S_IFIFO = 0x1000;
    private static final int S_IFSOCK = 0xC000;

    public StandardOutput() {
        super(System.out);
    }

    Terminal terminal() {
        return Terminal.detect(
                Optional.ofNullable(System.getProperty("hearsay.columns")), System.getenv());
    }

    @Override
    public boolean checkError() {
        return super.checkError() && !isPipe();
    }

    private static boolean isPipe() {
        try {
            int type = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & S_IFMT;
            return type == S_IFIFO || type == S_IFSOCK;
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }
}
