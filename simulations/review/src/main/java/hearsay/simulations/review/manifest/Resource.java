package hearsay.simulations.review.manifest;

import hearsay.simulations.faults.text.TextFileReader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/// A Kubernetes object in a manifest.
///
/// @param namespace empty if the manifest leaves it to kubectl or Helm
public record Resource(String kind, String name, String namespace, Field root) {

    private static final int MAX_ALIASES = 1000;
    private static final int MAX_NESTING = 100;
    private static final long MAX_ALIAS_EXPANSION = 1_000_000;

    /// An object may have 1.5 MB.
    private static final int MAX_TOKEN_LENGTH = 2_000_000;

    /// Rendered alerting rules have braces too, so this matches only what is specific to Helm.
    private static final Pattern HELM_EXPRESSION =
            Pattern.compile(
                    "\\{\\{[^}\\n]{0,200}?(?:\\.Values|\\.Release|\\.Chart|include \"|template \")");

    /// Parses YAML or JSON documents, and unpacks the lists that `kubectl get` prints. Only the
    /// node tree is built, so a document cannot make the parser create objects or expand aliases.
    public static List<Resource> parseAll(String text, String source) {
        checkTokenLength(text, source);
        var options = new LoaderOptions();
        options.setCodePointLimit(TextFileReader.MAX_MEGABYTES << 20);
        options.setMaxAliasesForCollections(MAX_ALIASES);
        options.setNestingDepthLimit(MAX_NESTING);
        List<Resource> resources = new ArrayList<>();
        try {
            long expandedSize = 0;
            for (Node document : new Yaml(options).composeAll(new StringReader(toYaml(text)))) {
                expandedSize += expandedSize(document, new IdentityHashMap<>(), source);
                if (expandedSize > text.length() + MAX_ALIAS_EXPANSION)
                    throw new ManifestException(
                            "%s has aliases that expand to too much. Provide the output of kubectl get, which has none."
                                    .formatted(source));
                add(Field.root(document, source), resources);
            }
        } catch (MarkedYAMLException e) {
            checkRendered(text, source, _ -> true);
            throw new ManifestException(
                    "Line %s of %s is not valid YAML or JSON: %s. %s"
                            .formatted(
                                    e.getProblemMark().getLine() + 1,
                                    source,
                                    e.getProblem(),
                                    text.contains("{{")
                                            ? "If it is a template, provide the output of helm template."
                                            : "Provide the file as kubectl or helm template printed it."));
        } catch (YAMLException e) {
            throw new ManifestException(
                    "%s is not valid YAML or JSON: %s.".formatted(source, e.getMessage()));
        }
        // Other objects may have templates as data, such as the ConfigMap of an Alertmanager.
        var reviewed = new BitSet();
        for (Resource resource : resources)
            if (resource.kind.matches("StatefulSet|PodDisruptionBudget"))
                reviewed.set(
                        resource.root.firstLine(),
                        Math.max(resource.root.firstLine(), resource.root.lastLine()) + 1);
        checkRendered(text, source, line -> resources.isEmpty() || reviewed.get(line));
        return resources;
    }

    static boolean hasHelmExpression(String text) {
        return text.lines()
                .anyMatch(line ->
                        !line.stripLeading().startsWith("#")
                                && HELM_EXPRESSION.matcher(line).find());
    }

    /// The parser's time grows with the square of the length of a token, or of a line in a block.
    private static void checkTokenLength(String text, String source) {
        boolean isJson = isJson(text);
        int length = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            length = c == '\n' || (isJson && c == '"') ? 0 : length + 1;
            if (length > MAX_TOKEN_LENGTH)
                throw new ManifestException(
                        "%s has a line or a value of more than %s characters, which Kubernetes does not accept."
                                .formatted(source, MAX_TOKEN_LENGTH));
        }
    }

    /// Returns about the number of characters that a node has with its aliases written out.
    ///
    /// @param sizes the sizes of the anchored nodes; -1 for one that is being visited
    private static long expandedSize(Node node, IdentityHashMap<Node, Long> sizes, String source) {
        if (node instanceof ScalarNode scalar) return 1 + scalar.getValue().length() / 2;
        Long known = node.getAnchor() == null ? null : sizes.putIfAbsent(node, -1L);
        if (known != null && known < 0)
            throw new ManifestException(
                    "Line %s of %s has a mapping or a list that contains itself. Remove the alias."
                            .formatted(node.getStartMark().getLine() + 1, source));
        if (known != null) return known;
        long size = 1;
        if (node instanceof SequenceNode sequence)
            for (Node item : sequence.getValue()) size += expandedSize(item, sizes, source);
        if (node instanceof MappingNode mapping)
            for (NodeTuple tuple : mapping.getValue())
                size +=
                        expandedSize(tuple.getKeyNode(), sizes, source)
                                + expandedSize(tuple.getValueNode(), sizes, source);
        size = Math.min(size, Integer.MAX_VALUE);
        if (node.getAnchor() != null) sizes.put(node, size);
        return size;
    }

    public boolean isInNamespaceOf(Resource other) {
        return namespace.isEmpty()
                || other.namespace.isEmpty()
                || namespace.equals(other.namespace);
    }

    private static void checkRendered(String text, String source, IntPredicate isReviewed) {
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            if (!isReviewed.test(number)) continue;
            Matcher expression = HELM_EXPRESSION.matcher(line);
            if (line.stripLeading().startsWith("#") || !expression.find()) continue;
            String field = line.substring(0, expression.start()).strip();
            throw new ManifestException(
                    "%s is a Helm template that has not been rendered: line %s%s has {{ }}. Provide the output of helm template or helm get manifest."
                            .formatted(
                                    source,
                                    number,
                                    field.matches("(- )?[\\w./-]{1,60}:.*")
                                            ? " (" + field.replaceAll("^- |:.*", "") + ")"
                                            : ""));
        }
    }

    /// JSON is YAML, except that it may be indented with tabs and that its documents need no
    /// separator. The fences of a Markdown block count as separators too.
    private static String toYaml(String text) {
        String unfenced = text.replaceAll("(?m)^```\\w*$", "---");
        // Kubernetes' parser accepts a tab at the end of a line, and public charts have some.
        if (!isJson(unfenced)) return unfenced.replaceAll("(?m)(?<![ \\t])[ \\t]*+(?<=\\t)$", "");
        return unfenced.replace('\t', ' ').replaceAll("(?m)(?<=\\})(\\n++)(?=\\{)", "$1--- ");
    }

    private static boolean isJson(String text) {
        return text.matches("(?s)(---)?\\s*+[{\\[].*");
    }

    private static void add(Field document, List<Resource> resources) {
        List<Field> objects = List.of(document);
        if (document.isList()) objects = document.items();
        else if (document.isMapping() && document.get("kind").text("").endsWith("List"))
            objects = document.get("items").items();
        for (Field object : objects) {
            if (!object.isMapping() || !object.get("kind").isPresent()) continue;
            resources.add(
                    new Resource(
                            object.get("kind").text(),
                            object.get("metadata", "name").text(""),
                            object.get("metadata", "namespace").text(""),
                            object));
        }
    }
}
