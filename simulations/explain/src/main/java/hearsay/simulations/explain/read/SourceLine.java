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

    /// Returns the place as `file:number`.
    public String location() {
        return Printable.of(file) + ":" + number;
    }

    /// Returns the message without characters that control a terminal.
    public String printableText() {
        return Printable.of(text);
    }
}
