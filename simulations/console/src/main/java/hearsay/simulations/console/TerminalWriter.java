package hearsay.simulations.console;

import hearsay.simulations.faults.text.ControlCharacters;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/// The output of a command, in UTF-8. Answers and errors quote scenarios, logs and replies, so it
/// escapes all [ControlCharacters]. The program's own sequences go through [#printControl].
public class TerminalWriter extends PrintWriter {

    private static final String CLEAR_LINE = "\r\033[K";

    public TerminalWriter(OutputStream stream) {
        super(stream, true, StandardCharsets.UTF_8);
    }

    /// Moves to the start of the line and erases it, for a progress message.
    public static void clearLine(PrintWriter out) {
        printControl(out, CLEAR_LINE);
    }

    /// Prints text with its control sequences. It must not contain any input.
    public static void printControl(PrintWriter out, String text) {
        if (out instanceof TerminalWriter terminal) terminal.writeUnescaped(text);
        else out.print(text);
    }

    private void writeUnescaped(String text) {
        super.write(text, 0, text.length());
    }

    @Override
    public final void write(String text, int offset, int length) {
        writeUnescaped(ControlCharacters.escape(text.substring(offset, offset + length)));
    }

    @Override
    public final void write(char[] text, int offset, int length) {
        write(new String(text, offset, length));
    }

    @Override
    public final void write(int c) {
        write(String.valueOf((char) c));
    }
}
