package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.helpers.Browser;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.json.JSONArray;
import org.json.JSONObject;

/// The state that a page draws, to be compared with the replies of the nodes.
///
/// @param owners the node that serves each slot; "" if the ring shows none
public record DrawnState(Map<String, Disc> discs, List<String> owners) {
    private static final String SCRIPT =
            """
            const text = (node, part) => node.querySelector(part).textContent;
            const masterOf = (name) => document.querySelector(`.links [data-replica="${name}"]`)?.dataset.master ?? "";
            return JSON.stringify({
              discs: [...document.querySelectorAll("#cluster .node")].map(node =>
                [text(node, "title"), text(node, ".role"), masterOf(text(node, "title")), text(node, ".keys"), text(node, ".below")]),
              ring: [...document.querySelectorAll("#cluster .ring > g")].map(part => [part.dataset.slots, part.matches(".served") ? part.dataset.owner : ""]),
            });
            """;

    public record Disc(String role, String master, String keys, String note) {}

    /// The replies of a node.
    ///
    /// @param silence "down" or "paused" if it has given none; otherwise ""
    /// @param clusterNodes empty without cluster mode
    public record Replies(
            String silence,
            Map<String, String> info,
            List<ClusterNodesLine> clusterNodes,
            boolean isCutOff) {
        /// The silence of a node that may or may not answer.
        public static final String UNDECIDED = "undecided";

        public static Replies none(String silence) {
            return new Replies(silence, Map.of(), List.of(), false);
        }

        Optional<ClusterNodesLine> self() {
            return clusterNodes.stream().filter(ClusterNodesLine::isMyself).findFirst();
        }
    }

    public static DrawnState read(Browser browser) {
        var json = new JSONObject(browser.executeScript(SCRIPT));
        Map<String, Disc> discs = new TreeMap<>();
        for (Object each : json.getJSONArray("discs")) {
            var disc = (JSONArray) each;
            discs.put(
                    disc.getString(0),
                    new Disc(
                            disc.getString(1),
                            disc.getString(2),
                            disc.getString(3),
                            disc.getString(4)));
        }
        var owners = new String[json.getJSONArray("ring").isEmpty() ? 0 : 16384];
        for (Object each : json.getJSONArray("ring")) {
            String[] ends = ((JSONArray) each).getString(0).split("-", -1);
            Arrays.fill(
                    owners,
                    Integer.parseInt(ends[0]),
                    Integer.parseInt(ends[ends.length - 1]) + 1,
                    ((JSONArray) each).getString(1));
        }
        return new DrawnState(discs, List.of(owners));
    }

    public void assertEquals(Map<String, Replies> nodes) {
        assertThat(discs.keySet()).isEqualTo(nodes.keySet());
        nodes.forEach((name, replies) -> assertDisc(name, discs.get(name), replies));
        boolean isCluster = nodes.values().stream().anyMatch(replies -> replies.self().isPresent());
        for (int slot = 0; isCluster && slot < 16384; slot++) assertOwner(slot, nodes);
    }

    /// A count that the page marks as rough is not compared.
    private static void assertDisc(String name, Disc disc, Replies replies) {
        String about = name + " is drawn as " + disc;
        if (replies.silence.equals(Replies.UNDECIDED)) return;
        if (!replies.silence.isEmpty()) {
            assertThat(disc.note).as(about).contains(replies.silence);
            return;
        }
        assertThat(disc.note)
                .as(about)
                .doesNotContain("paused", "no answer", "starting")
                .isNotEqualTo("down");
        assertThat(disc.note.contains("cut off")).as(about).isEqualTo(replies.isCutOff);
        if (replies.info.containsKey("sentinel_masters")) {
            assertThat(disc.role).as(about).isEqualTo("Sentinel");
            return;
        }
        assertThat(disc.role)
                .as(about)
                .isEqualTo(replies.info.get("role").replace("slave", "replica"));
        assertThat(disc.master).as(about).isEqualTo(replies.info.getOrDefault("master_port", ""));
        String count = replies.info.getOrDefault("db0", "keys=0,").split("[=,]", -1)[1];
        if (!disc.keys.startsWith("≈")) assertThat(disc.keys).as(about).startsWith(count + " key");
    }

    /// The owner is the node that claims the slot with the highest epoch. There is none if a node
    /// knows of a later owner that does not answer.
    private void assertOwner(int slot, Map<String, Replies> nodes) {
        String owner =
                nodes.values().stream()
                        .flatMap(replies ->
                                replies.clusterNodes.stream()
                                        .filter(line ->
                                                line.isMyself()
                                                        || !nodes.get("" + line.port())
                                                                .silence
                                                                .isEmpty()))
                        .filter(line -> line.slots().contains(slot))
                        .max(Comparator.comparingLong(ClusterNodesLine::configEpoch))
                        .filter(ClusterNodesLine::isMyself)
                        .map(line -> "" + line.port())
                        .orElse("");
        if (!owners.get(slot).equals(owner))
            throw new AssertionError(
                    "Slot %s is drawn for '%s', but served by '%s'."
                            .formatted(slot, owners.get(slot), owner));
    }

    public long roughCount() {
        return discs.values().stream().filter(disc -> disc.keys.startsWith("≈")).count();
    }
}
