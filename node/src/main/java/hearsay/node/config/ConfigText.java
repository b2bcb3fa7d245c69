package hearsay.node.config;

import java.util.ArrayList;
import java.util.List;

/// Configuration from several sources, concatenated as in Redis, with the origin of each line.
final class ConfigText {

    private final StringBuilder text = new StringBuilder();
    private final List<Origin> origins = new ArrayList<>();
    private int newlineCount;

    private record Origin(int firstLineIndex, String name) {}

    void append(String name, String content) {
        boolean midLine = !text.isEmpty() && text.charAt(text.length() - 1) != '\n';
        origins.add(new Origin(midLine ? newlineCount + 1 : newlineCount, name));
        text.append(content);
        newlineCount += (int) content.chars().filter(c -> c == '\n').count();
    }

    void endLine() {
        text.append('\n');
        newlineCount++;
    }

    List<String> lines() {
        return ConfigTokenizer.splitOn(text.toString(), '\n');
    }

    DirectiveLine lineAt(int index, String content, List<String> words) {
        Origin source = new Origin(0, "");
        for (Origin origin : origins) if (origin.firstLineIndex <= index) source = origin;
        return new DirectiveLine(
                words, content, index + 1, source.name, index - source.firstLineIndex + 1);
    }
}
