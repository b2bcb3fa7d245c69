package hearsay.node.config;

import java.util.List;

/// A line of a configuration file. Its words, its text and its file's name are byte strings.
///
/// @param number the line's number as Redis counts: through all files that one pattern matches
public record DirectiveLine(
        List<String> words, String text, int number, String file, int numberInFile) {

    public String location() {
        return "line " + numberInFile + " of " + file;
    }
}
