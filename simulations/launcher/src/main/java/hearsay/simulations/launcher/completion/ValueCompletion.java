package hearsay.simulations.launcher.completion;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.ArgSpec;

/// The completions for an argument or an option's value.
///
/// @param words fixed words to offer; other values may also be valid
/// @param offersFiles true to offer files and directories
/// @param offersNodes true to offer the nodes of the local cluster
record ValueCompletion(List<String> words, boolean offersFiles, boolean offersNodes) {

    static final ValueCompletion ANY = new ValueCompletion(List.of(), false, false);

    /// @param scenarios the names of the scenarios in the catalogue
    static ValueCompletion of(ArgSpec argument, List<String> scenarios) {
        String label = argument.paramLabel().replaceAll("[\\[\\]<>.]", "");
        List<String> words = new ArrayList<>();
        if (argument.completionCandidates() != null)
            argument.completionCandidates().forEach(words::add);
        if (label.matches("[a-z-]+(\\|[a-z-]+)+")) words.addAll(List.of(label.split("\\|", -1)));
        boolean isScenario = label.equals("SCENARIO");
        if (isScenario) words.addAll(scenarios);
        boolean offersFiles =
                isScenario
                        || argument.type() == Path.class
                        || List.of("DIR", "FILE", "SEED|DIR", "ARGUMENT").contains(label);
        return new ValueCompletion(List.copyOf(words), offersFiles, label.equals("NODE"));
    }
}
