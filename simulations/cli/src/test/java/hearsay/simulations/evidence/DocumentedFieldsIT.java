package hearsay.simulations.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.CliResult;
import hearsay.simulations.JsonResult;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that the commands write the JSON fields and files in `manual/outputs.txt`, and that this
/// list agrees with the manual.
class DocumentedFieldsIT {

    private static final Path INPUTS =
            Checkout.ROOT.resolve("simulations/cli/src/test/resources/manual");

    private static final String LAUNCHED = "launched ";

    private static final Pattern CODE = Pattern.compile("`([^`\n]+)`");

    /// @param fields paths such as `result.doubts.kind`
    /// @param files the names of files, each with the columns that it must have
    private record Command(String line, List<String> fields, Map<String, List<String>> files) {}

    private final Path directory;

    DocumentedFieldsIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @ComputeOnly
    @MethodSource("computingSections")
    void command_writes_its_fields_and_files(String section) throws IOException {
        run(section);
    }

    @ParameterizedTest
    @MethodSource("launchingSections")
    void command_on_launched_nodes_prints_its_fields(String section) throws IOException {
        try {
            run(section);
        } finally {
            CliResult.run("down", "--purge", "--dir=" + directory);
        }
    }

    @Test
    void manual_names_all_that_is_listed() throws IOException {
        Set<String> documented = new HashSet<>();
        for (Path page : DocumentationTest.pages())
            if (page.startsWith(Checkout.ROOT.resolve("docs")))
                documented.addAll(namesIn(Files.readString(page)));

        Set<String> undocumented = listedNames();
        undocumented.removeAll(documented);
        assertThat(undocumented).as("listed, but not in the manual").isEmpty();
    }

    /// The first table has the members in its second column, and the others in their first.
    @Test
    void list_has_all_members_and_files_of_the_reference_tables() throws IOException {
        String page = Files.readString(Checkout.ROOT.resolve("docs/reference/command-line.md"));
        Set<String> documented = new HashSet<>();
        documented.addAll(namesInColumn(page, "| command | main members |", 2));
        documented.addAll(namesInColumn(page, "| member | content |", 1));
        documented.addAll(namesInColumn(page, "| file | content |", 1));
        documented.removeIf(name -> name.startsWith("--") || name.equals("status"));

        assertThat(documented).hasSizeGreaterThan(40).isSubsetOf(listedNames());
    }

    static Stream<String> computingSections() throws IOException {
        return sections().keySet().stream().filter(name -> !name.startsWith(LAUNCHED));
    }

    static Stream<String> launchingSections() throws IOException {
        return sections().keySet().stream().filter(name -> name.startsWith(LAUNCHED));
    }

    private void run(String section) throws IOException {
        var softly = new SoftAssertions();
        String secondPort = "";
        for (Command command : sections().getOrDefault(section, List.of())) {
            var result = JsonResult.run(argumentsOf(command, secondPort));
            JSONObject json = result.json();
            if (command.line.startsWith("up "))
                secondPort = String.valueOf(result.assertSuccess().query("/nodes/1/port"));

            softly.assertThat(command.fields)
                    .as("missing fields of %s%n%s%n", command.line, result.errors())
                    .filteredOn(field -> !has(json.toMap(), List.of(field.split("\\."))))
                    .isEmpty();
            for (var file : command.files.entrySet()) {
                Path path = directory.resolve(file.getKey());
                softly.assertThat(path).isRegularFile();
                if (Files.exists(path) && !file.getValue().isEmpty())
                    softly.assertThat(Files.readAllLines(path).getFirst().split(",", -1))
                            .containsAll(file.getValue());
            }
        }
        softly.assertAll();
    }

    private String[] argumentsOf(Command command, String secondPort) {
        return Stream.of(command.line.split(" "))
                .map(word ->
                        word.replace("$IN", INPUTS.toString())
                                .replace("$DIR", directory.toString())
                                .replace("$PORT2", secondPort))
                .toArray(String[]::new);
    }

    private static boolean has(Object json, List<String> path) {
        if (path.isEmpty()) return true;
        return switch (json) {
            case List<?> list -> list.stream().anyMatch(element -> has(element, path));
            case Map<?, ?> object ->
                    object.entrySet().stream()
                            .filter(member ->
                                    path.getFirst().equals("*")
                                            || path.getFirst().equals(member.getKey()))
                            .anyMatch(
                                    member -> has(member.getValue(), path.subList(1, path.size())));
            case null, default -> false;
        };
    }

    private static Map<String, List<Command>> sections() throws IOException {
        Map<String, List<Command>> sections = new LinkedHashMap<>();
        List<Command> commands = new ArrayList<>();
        for (String line : Files.readAllLines(INPUTS.resolve("outputs.txt"))) {
            if (line.isBlank() || line.startsWith("#")) continue;
            if (line.startsWith("[")) {
                commands = new ArrayList<>();
                sections.put(line.substring(1, line.length() - 1), commands);
            } else if (line.startsWith("$ ")) {
                commands.add(
                        new Command(line.substring(2), new ArrayList<>(), new LinkedHashMap<>()));
            } else if (line.startsWith("file ")) {
                List<String> words = List.of(line.substring("file ".length()).split("[:,] "));
                commands.getLast().files.put(words.getFirst(), words.subList(1, words.size()));
            } else {
                String[] parts = line.split(": ", 2);
                String prefix = parts.length == 2 ? parts[0] + "." : "";
                for (String name : parts[parts.length - 1].split(" ", -1))
                    commands.getLast().fields.add(prefix + name);
            }
        }
        return sections;
    }

    private static Set<String> listedNames() throws IOException {
        Set<String> names = new HashSet<>();
        for (List<Command> commands : sections().values())
            for (Command command : commands) {
                command.fields.forEach(field -> names.addAll(partsOf(field)));
                command.files.keySet().forEach(file -> names.addAll(partsOf(file)));
                command.files.values().forEach(names::addAll);
            }
        names.remove("*");
        return names;
    }

    private static List<String> namesInColumn(String page, String heading, int column) {
        assertThat(page).contains(heading);
        return page.substring(page.indexOf(heading))
                .lines()
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(line -> namesIn(line.split("\\|", -1)[column]).stream())
                .toList();
    }

    private static List<String> namesIn(String markdown) {
        return CODE.matcher(markdown)
                .results()
                .flatMap(code -> partsOf(code.group(1)).stream())
                .toList();
    }

    /// Splits the path of a field, and leaves the name of a file whole.
    private static List<String> partsOf(String name) {
        boolean isFile = name.matches("\\..*|.*\\.(json|jsonl|txt|csv|conf|journal)");
        return isFile ? List.of(name) : List.of(name.split("\\."));
    }
}
