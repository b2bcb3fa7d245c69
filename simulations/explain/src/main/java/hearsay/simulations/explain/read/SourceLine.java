package hearsay.simulations.explain.read;

/// A log line and its place in the input.
///
/// @param number starts at 1
/// @param position its place among the lines of its file in the order of time, which may differ in
///   an export
/// @param loggedMillis the timestamp, on the server's own clock
/// @param role the letter after the process ID
/// @param text the message
public record SourceLine(
        String file, long number, long position, long loggedMillis, char role, String text) {

    private static final int WORDING_LENGTH = 80;

    /// Returns the start of the message without its numbers and IDs.
    String wording() {
        var wording = new StringBuilder();
        for (int i = 0; i < text.length() && wording.length() < WORDING_LENGTH; i++)
            if (Character.digit(text.charAt(i), 16) < 0) wording.append(text.charAt(i));
        return wording.toString();
    }

    /// Returns the place as `file:number`.
    public String location() {
        return Printable.of(file) + ":" + number;
    }

    /// Returns the message without characters that control a terminal.
    public String printableText() {
        return Printable.of(text);
    }
}
