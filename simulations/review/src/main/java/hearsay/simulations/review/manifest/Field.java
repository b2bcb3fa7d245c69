package hearsay.simulations.review.manifest;

import hearsay.simulations.review.shell.UnknownText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// A field of a manifest, which may be absent. The accessors throw [ManifestException], with the
/// field's path and line, if it has another type.
public final class Field {

    /// Kubernetes allows no longer key.
    private static final int MAX_KEY_LENGTH = 253;

    private final @Nullable Node node;
    private final String path;
    private final String source;
    private final int line;

    /// The children, which are created once so that each lookup takes constant time.
    private @Nullable Map<String, List<Field>> children;

    private @Nullable List<Field> items;
    private volatile @Nullable Map<String, String> texts;

    private Field(@Nullable Node node, String path, String source, int parentLine) {
        this.node = node == null || node.getTag().equals(Tag.NULL) ? null : node;
        this.path = path;
        this.source = source;
        line = node == null ? parentLine : node.getStartMark().getLine() + 1;
    }

    static Field root(Node document, String source) {
        return new Field(document, "", source, 0);
    }

    public boolean isPresent() {
        return node != null;
    }

    /// Returns true if the field is absent, or is an empty text, list or mapping.
    boolean isEmpty() {
        return switch (node) {
            case null -> true;
            case ScalarNode scalar -> scalar.getValue().isEmpty();
            case SequenceNode sequence -> sequence.getValue().isEmpty();
            default -> children().isEmpty();
        };
    }

    int firstLine() {
        return line;
    }

    int lastLine() {
        return node == null ? line : node.getEndMark().getLine();
    }

    boolean isMapping() {
        return node instanceof MappingNode;
    }

    /// Kubernetes' parser, unlike ours, does not read `1:30` as a number.
    boolean isNumberOrBoolean() {
        return node instanceof ScalarNode scalar
                && List.of(Tag.INT, Tag.FLOAT, Tag.BOOL).contains(scalar.getTag())
                && scalar.getValue().matches("[^:]*\\w");
    }

    boolean isList() {
        return node instanceof SequenceNode;
    }

    /// Follows a path of keys. Charts often repeat a key, which matters only if the values differ.
    public Field get(String... keys) {
        Field field = this;
        for (String key : keys) field = field.child(key);
        return field;
    }

    private Field child(String key) {
        List<Field> found = children().get(key);
        if (found == null) return new Field(null, pathOf(key), source, line);
        for (Field repeated : found.subList(1, found.size()))
            if (!found.getFirst().isSameScalar(repeated))
                throw repeated.invalid("is given twice. Remove one of them");
        if (found.size() > 1) children().put(key, List.of(found.getLast()));
        return found.getLast();
    }

    private String pathOf(String key) {
        String name =
                key.length() > MAX_KEY_LENGTH ? key.substring(0, MAX_KEY_LENGTH) + "..." : key;
        return path.isEmpty() ? name : path + "." + name;
    }

    /// Resolves YAML's merge key, `<<`. A mapping's own keys come first, then those of each merged
    /// mapping in turn. [Resource] has made sure that no mapping contains itself.
    private Map<String, List<Field>> children() {
        if (children != null) return children;
        Map<String, List<Field>> found = new LinkedHashMap<>();
        List<Field> merged = new ArrayList<>();
        for (NodeTuple tuple : tuples()) {
            String key = keyOf(tuple);
            if (tuple.getKeyNode().getTag().equals(Tag.MERGE)) {
                Node value = tuple.getValueNode();
                for (Node each :
                        value instanceof SequenceNode list ? list.getValue() : List.of(value))
                    merged.add(new Field(each, path, source, line));
            } else
                found.computeIfAbsent(key, _ -> new ArrayList<>())
                        .add(new Field(tuple.getValueNode(), pathOf(key), source, line));
        }
        for (Field mapping : merged) mapping.children().forEach(found::putIfAbsent);
        children = found;
        return found;
    }

    /// Creates all descendants now, after which several threads may read this field.
    public void index() {
        if (isList()) items().forEach(Field::index);
        if (isMapping()) children().values().forEach(fields -> fields.forEach(Field::index));
    }

    public List<String> keys() {
        return List.copyOf(children().keySet());
    }

    private boolean isSameScalar(Field other) {
        return node instanceof ScalarNode scalar
                && other.node instanceof ScalarNode otherScalar
                && scalar.getValue().equals(otherScalar.getValue());
    }

    public Map<String, String> textsByKey() {
        if (texts != null) return texts;
        Map<String, String> found = new LinkedHashMap<>();
        for (String key : keys()) found.put(key, child(key).text(""));
        texts = Collections.unmodifiableMap(found);
        return texts;
    }

    private List<NodeTuple> tuples() {
        if (node == null) return List.of();
        if (node instanceof MappingNode mapping) return mapping.getValue();
        throw invalid("must be a mapping");
    }

    private String keyOf(NodeTuple tuple) {
        if (tuple.getKeyNode() instanceof ScalarNode key) return key.getValue();
        throw invalid("has a template expression. Provide the output of helm template");
    }

    public List<Field> items() {
        if (node == null) return List.of();
        if (!(node instanceof SequenceNode sequence)) throw invalid("must be a list");
        if (items != null) return items;
        List<Field> found = new ArrayList<>();
        for (Node item : sequence.getValue())
            found.add(new Field(item, path + "[" + found.size() + "]", source, line));
        items = List.copyOf(found);
        return items;
    }

    public List<String> texts() {
        return items().stream().map(item -> item.text("")).toList();
    }

    public String text() {
        if (node == null) throw invalid("is missing. Provide the whole manifest");
        return text("");
    }

    public String text(String defaultValue) {
        if (node == null) return defaultValue;
        if (node instanceof ScalarNode scalar) return scalar.getValue();
        if (node instanceof MappingNode mapping) mapping.getValue().forEach(this::keyOf);
        throw invalid("must be a single value");
    }

    /// A leading zero is refused, because YAML 1.1 reads it as octal.
    public int number(int defaultValue) {
        String text = text(Integer.toString(defaultValue));
        if (!text.matches("0|[1-9]\\d{0,8}")) throw mustBe("a whole number");
        return Integer.parseInt(text);
    }

    /// Returns a file mode, which manifests write in octal or in decimal.
    public int mode(int defaultValue) {
        if (!text("").matches("0o?[0-7]{1,4}")) return number(defaultValue);
        return Integer.parseInt(text().replace("o", ""), 8);
    }

    /// Returns a number of pods. A disruption budget rounds a percentage up.
    public Optional<Integer> podCount(int total) {
        return podCount(total, 99);
    }

    /// Returns a number of pods. A StatefulSet's update rounds a percentage down.
    public Optional<Integer> podCountRoundedDown(int total) {
        return podCount(total, 0);
    }

    private Optional<Integer> podCount(int total, int roundingOffset) {
        if (node == null) return Optional.empty();
        if (!text().matches("(100|[1-9]?\\d)%")) return Optional.of(number(0));
        return Optional.of(
                (total * Integer.parseInt(text().replace("%", "")) + roundingOffset) / 100);
    }

    public ManifestException mustBe(String expected) {
        return invalid("must be %s, but is '%s'".formatted(expected, UnknownText.excerpt(text())));
    }

    public ManifestException invalid(String problem) {
        return new ManifestException("%s %s.".formatted(this, problem));
    }

    /// Returns the path and its location: `spec.replicas (redis.yaml, line 8)`.
    @Override
    public String toString() {
        return "%s (%s, line %s)".formatted(path.isEmpty() ? "A document" : path, source, line);
    }
}
