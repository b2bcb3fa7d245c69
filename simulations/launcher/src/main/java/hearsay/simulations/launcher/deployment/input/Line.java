package hearsay.simulations.launcher.deployment.input;

/// A line of the input. Parsers remove what they understand, and the rest is reported as ignored.
final class Line {

    private final int number;
    private final String text;
    private final Prompt prompt;
    private String rest;

    /// @param prompt the nearest prompt above this line
    Line(int number, String text, Prompt prompt) {
        this.number = number;
        this.text = text;
        this.prompt = prompt;
        rest = text;
    }

    int number() {
        return number;
    }

    String text() {
        return text;
    }

    Prompt prompt() {
        return prompt;
    }

    boolean isComment() {
        return text.startsWith("#");
    }

    /// The part that no parser has understood yet.
    String rest() {
        return rest;
    }

    void consume() {
        rest = "";
    }

    void leave(String remainder) {
        rest = remainder;
    }
}
