package hearsay.simulations.launcher.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.config.ConfigTokenizer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Corrects the paths in a node's configuration after the cluster directory was moved, renamed or
/// copied.
///
/// The paths are absolute because nodes in one process share a working directory. The old location
/// is derived from `pidfile`: users have no reason to change that, but may well move the data
/// elsewhere with `dir`.
///
/// @param from the cluster directory when the configuration was written, one char per byte
/// @param to the current cluster directory
record PathRelocation(String from, String to) {

    /// Detects a move. Empty if the node's directory is where its configuration says.
    ///
    /// @param lines the configuration, one char per byte
    static Optional<PathRelocation> detect(List<String> lines, Path nodeDirectory) {
        String currentPath = toByteString(nodeDirectory.toString());
        String name = toByteString("/" + nodeDirectory.getFileName());
        return lines.stream()
                .map(PathRelocation::tokenize)
                .filter(tokens -> tokens.size() == 2 && tokens.getFirst().equals("pidfile"))
                .map(tokens -> tokens.getLast().replaceFirst("/[^/]*$", ""))
                .reduce((_, later) -> later)
                .filter(recordedPath ->
                        recordedPath.endsWith(name) && !recordedPath.equals(currentPath))
                .map(recordedPath ->
                        new PathRelocation(
                                stripSuffix(name, recordedPath), stripSuffix(name, currentPath)));
    }

    /// Returns the line with any paths inside the cluster directory corrected. Other lines are
    /// unchanged, byte for byte.
    String rewrite(String line) {
        List<String> tokens = tokenize(line);
        if (tokens.stream().noneMatch(this::isInside)) return line;
        return tokens.stream()
                .map(token -> isInside(token) ? to + token.substring(from.length()) : token)
                .map(token ->
                        token.matches("[a-zA-Z0-9/._-]+") ? token : ConfigTokenizer.quote(token))
                .collect(Collectors.joining(" "));
    }

    private boolean isInside(String token) {
        return token.startsWith(from + "/");
    }

    private static List<String> tokenize(String line) {
        List<String> tokens = line.startsWith("#") ? null : ConfigTokenizer.split(line);
        return tokens == null ? List.of() : tokens;
    }

    private static String stripSuffix(String suffix, String path) {
        return path.substring(0, path.length() - suffix.length());
    }

    private static String toByteString(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }
}
