/// Parses the output and configuration files of a user's deployment into an inventory.
///
/// ```
/// text, or LiveQuery ─▶ Transcript ─▶ parsers ─▶ ParsedInput ─▶ assemblers ─▶ Deployment
///                           │ lines that no parser took
///                           └───────▶ UnparsedLines ─▶ ignored lines, doubts
/// ```
///
/// Each parser consumes the lines that it understands and leaves the rest, so one text may mix
/// formats.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.launcher.deployment.input;
