package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.config.ConfigLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Everything that the parsers have found in one input, before it is combined into a model.
final class ParsedInput {

    static final int MAX_MEMBERS = 2000;

    /// Enough for 25 views of the largest cluster.
    private static final int MAX_ENTRIES = 25 * MAX_MEMBERS;

    /// The fields of one reply to INFO or CLUSTER INFO.
    record Info(Prompt prompt, int line, Map<String, String> fields) {

        String get(String field) {
            return fields.getOrDefault(field, "");
        }
    }

    /// A value from CONFIG GET or a redis.conf.
    record ConfigValue(Prompt prompt, int line, Setting setting, String value) {}

    /// A directive, with the number of the line on which it starts.
    record DirectiveLine(Prompt prompt, int number, ConfigLine directive) {}

    /// A warning of `--cluster check` about an open slot.
    record OpenSlotWarning(Address node, boolean isImporting, int slot) {}

    final String source;
    final Notices notices = new Notices();
    final List<ClusterView> clusterViews = new ArrayList<>();
    final List<SentinelView> sentinelViews = new ArrayList<>();
    final List<Info> infos = new ArrayList<>();
    final List<ConfigValue> configValues = new ArrayList<>();
    final List<DirectiveLine> directiveLines = new ArrayList<>();

    /// The directives that a server has reported about itself, by its ID.
    final Map<String, List<DirectiveLine>> linesByMember = new LinkedHashMap<>();

    /// The directives that apply to all servers.
    final List<DirectiveLine> linesOfServers = new ArrayList<>();

    /// Whether gaps in a configuration file are filled with the usual values, as a study needs.
    boolean completesFiles;

    /// Describes the members that were added for that reason.
    final List<String> guesses = new ArrayList<>();

    final List<OpenSlotWarning> openSlotWarnings = new ArrayList<>();
    final List<Address> unreachable = new ArrayList<>();

    /// Whether the last line of `--cluster check` is present, which shows that the node list is not
    /// truncated.
    boolean isCheckComplete;

    int deploymentCount;
    int logLineCount;

    private int entryCount;

    ParsedInput(String source) {
        this.source = source;
    }

    /// Adds a node to the last view, or starts a new view if it cannot belong to that one.
    ///
    /// @param idsInView the ids in the last view, maintained by this method
    void addNode(
            ClusterView.Format format,
            Prompt prompt,
            ClusterView.Node node,
            Set<String> idsInView) {
        countEntry();
        boolean isNewView =
                idsInView.isEmpty()
                        || idsInView.contains(node.member().id())
                        || !clusterViews.getLast().prompt().equals(prompt);
        if (isNewView) {
            idsInView.clear();
            clusterViews.add(new ClusterView(format, prompt, new ArrayList<>()));
        }
        idsInView.add(node.member().id());
        clusterViews.getLast().nodes().add(node);
        checkSize(idsInView.size());
    }

    void addConfigLine(Line line, ConfigLine directive) {
        directiveLines.add(new DirectiveLine(line.prompt(), line.number(), directive));
    }

    /// False if the input has several monitored masters, so that a reply may be about another one.
    boolean isSingleDeployment() {
        return deploymentCount == 1;
    }

    void countEntry() {
        if (++entryCount > MAX_ENTRIES)
            throw new InputException(
                    source,
                    "has more than %s entries; pass the output of fewer servers"
                            .formatted(MAX_ENTRIES));
    }

    void checkSize(int memberCount) {
        if (memberCount > MAX_MEMBERS)
            throw new InputException(
                    source,
                    "describes more than %s nodes, which is the limit".formatted(MAX_MEMBERS));
    }
}
