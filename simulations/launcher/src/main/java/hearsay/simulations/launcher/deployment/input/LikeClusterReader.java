package hearsay.simulations.launcher.deployment.input;

import hearsay.gossip.model.NodeId;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.syntax.FileLine;
import hearsay.simulations.faults.syntax.ServerFiles;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.launcher.deployment.Place;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.config.DirectiveRole;
import hearsay.simulations.launcher.deployment.places.PlacesFile;
import hearsay.simulations.simulator.run.scenario.ScenarioTargets;
import hearsay.simulations.simulator.run.syntax.ClusterReader;
import hearsay.simulations.simulator.world.Location;
import hearsay.simulations.simulator.world.NodeOverrides;
import hearsay.simulations.simulator.world.ObservedNode;
import hearsay.simulations.simulator.world.Original;
import hearsay.simulations.simulator.world.ReportedData;
import hearsay.simulations.simulator.world.WorldConfig;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the file that a scenario names with `world { like = FILE }`.
///
/// As in a review, members that have failed are left out, because nothing says that they will
/// return. A failed member starts healthy only if the scenario cannot run without it, and a note
/// says so.
public final class LikeClusterReader implements ClusterReader {

    private static final int ID_LENGTH = 40;

    private final Consumer<Path> fileCheck;

    public LikeClusterReader() {
        this(_ -> {});
    }

    private LikeClusterReader(Consumer<Path> fileCheck) {
        this.fileCheck = fileCheck;
    }

    @Override
    public ClusterReader checking(Consumer<Path> check) {
        return new LikeClusterReader(check);
    }

    @Override
    public Model read(
            List<Path> files, Optional<Path> places, int firstPort, ScenarioTargets targets) {
        try {
            if (files.size() > 1) return modelOfFiles(new ServerFiles(files, fileCheck));
            try {
                return modelOfText(files.getFirst(), places, firstPort, targets);
            } catch (InputException | IllegalArgumentException withoutMembers) {
                if (!isConfiguration(files.getFirst())) throw withoutMembers;
                return modelOfFiles(new ServerFiles(files, fileCheck));
            }
        } catch (InputException e) {
            throw new IllegalArgumentException(
                    String.valueOf(e.getMessage()).replace('\n', ' '), e);
        }
    }

    /// Returns whether a file begins with a directive, and lists no members. A Sentinel that has
    /// run has written its members into its file.
    private static boolean isConfiguration(Path file) {
        if (!Files.isRegularFile(file)) return false;
        List<String> lines =
                InventoryReader.readText(file.toString())
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                        .toList();
        return !lines.isEmpty()
                && ConfigParser.isDirective(
                        lines.getFirst().toLowerCase(Locale.ROOT).split("\\s", 2)[0])
                && lines.stream()
                        .allMatch(line ->
                                line.matches("(?i)(?!sentinel\\s+known-)[a-z][\\w.-]*\\s+\\S.*")
                                        && !line.matches(".*\\b(dis)?connected\\b.*"));
    }

    private static Model modelOfFiles(ServerFiles files) {
        ServerVersion version = files.requireVersion(Optional.empty());
        String text =
                files.ofServers(List.of()).stream()
                        .map(FileLine::text)
                        .collect(Collectors.joining("\n"));
        var input = InventoryReader.readSettings(text, version);
        SortedMap<String, String> shown = input.ofOnlyServer();
        List<Doubt> notes = new ArrayList<>(notesOn(input, shown));
        files.describeChangesWithOwnSentinels().map(Kind.COPIED_INPUT::of).ifPresent(notes::add);
        SortedMap<String, String> directives = input.toDirectives(shown);
        // With INFO, the copy would get these limits together with its data.
        for (String name : List.of("maxmemory", "maxclients"))
            if (shown.containsKey(name)) directives.put(name, shown.get(name));
        Optional<ServerFiles.Monitor> monitor = files.monitor();
        return new Model(
                List.of(),
                Optional.of(version).filter(needed -> needed != ServerVersion.DEFAULT),
                nodeTimeoutIn(shown),
                directives,
                List.of(shown),
                monitor.map(LikeClusterReader::groupOf),
                new Original(
                        new TreeMap<>(),
                        new TreeMap<>(),
                        notes,
                        monitor.map(ServerFiles.Monitor::name)),
                Optional.empty(),
                Optional.of(files.kind()));
    }

    private static SentinelGroup groupOf(ServerFiles.Monitor monitor) {
        return new SentinelGroup(
                Math.max(ServerFiles.USUAL_SENTINELS, monitor.quorum()),
                monitor.quorum(),
                List.of(),
                monitor.downAfter(),
                monitor.failoverTimeout(),
                monitor.parallelSyncs(),
                monitor.options().stream()
                        .filter(line ->
                                line.name().endsWith("-reboot-down-after-period")
                                        && !line.value().equals("0"))
                        .map(line -> "master-reboot-down-after-period " + line.value())
                        .toList(),
                List.of());
    }

    private Model modelOfText(
            Path file, Optional<Path> places, int firstPort, ScenarioTargets targets) {
        String source = InventoryReader.sourceName(file.toString());
        String text =
                InventoryReader.withIncludes(
                        InventoryReader.readText(file.toString()), file.toString(), fileCheck);
        var data = InfoDataReader.find(text, source);
        if (places.isEmpty() && InventoryReader.isOnlyInfo(text, source, targets.isStudy()))
            return modelOfInfo(text, source, targets, data);
        Inventory inventory =
                InventoryReader.read(text, source, places.map(PlacesFile::read), targets.isStudy());
        Deployment deployment = InventoryReader.onlyDeployment(inventory, file.toString());
        return modelOf(
                deployment,
                InventoryReader.readSettings(text, source, deployment.version(), targets.isStudy()),
                inventory,
                firstPort,
                targets,
                data);
    }

    private static Model modelOfInfo(
            String text,
            String source,
            ScenarioTargets targets,
            Optional<Supplier<ReportedData>> data) {
        Optional<ReportedVersion> version = ReportedVersion.parse(text);
        ShownSettings settings =
                InventoryReader.readSettings(text, source, version, targets.isStudy());
        SortedMap<String, String> shown = settings.ofOnlyServer();
        List<Doubt> notes = new ArrayList<>();
        notes.add(
                Kind.INCOMPLETE_COPY.of(
                        "The input lists no nodes, so only its data, its version and the settings that it shows are copied. Add the topology and your other settings to the scenario."));
        notes.addAll(notesOn(settings, shown));
        SortedMap<String, String> directives = settings.toDirectives(shown);
        addVersion(version, shown);
        return new Model(
                List.of(),
                version.map(ReportedVersion::nearest),
                nodeTimeoutIn(shown),
                directives,
                List.of(shown),
                Optional.empty(),
                Original.ofNotes(notes),
                data,
                Optional.empty());
    }

    private static Optional<Duration> nodeTimeoutIn(Map<String, String> shown) {
        return Optional.ofNullable(shown.get(WorldConfig.NODE_TIMEOUT))
                .filter(Setting.NODE_TIMEOUT::accepts)
                .map(millis -> Duration.ofMillis(Long.parseLong(millis)));
    }

    /// A release without a model of its own counts as a difference from the copy.
    private static void addVersion(Optional<ReportedVersion> version, Map<String, String> shown) {
        version.ifPresent(reported ->
                shown.put(
                        NodeOverrides.VERSION_DIRECTIVE,
                        reported.isSimulated() ? reported.nearest().id() : reported.server()));
    }

    private static Model modelOf(
            Deployment deployment,
            ShownSettings settings,
            Inventory inventory,
            int firstPort,
            ScenarioTargets targets,
            Optional<Supplier<ReportedData>> data) {
        var names = new MemberNames(deployment, firstPort, targets);
        Predicate<Member> isCopied =
                membersToCopy(
                                deployment,
                                targets.isBuiltIn() ? List.of() : names.selectedByNumber())
                        ::contains;
        var ports = new CopyPorts(deployment, names, isCopied, firstPort);
        List<Member> servers = ports.servers();
        Optional<ServerVersion> version = deployment.version().map(ReportedVersion::nearest);
        var copied =
                new CopiedDirectives(deployment, servers, version.orElse(ServerVersion.DEFAULT));
        List<SortedMap<String, String>> shown = new ArrayList<>();
        List<SortedMap<String, String>> directives = new ArrayList<>();
        for (Member server : servers) {
            shown.add(settings.of(server, deployment.isCluster()));
            directives.add(directivesOf(server, copied, deployment));
            directives.getLast().putAll(settings.toDirectives(shown.getLast()));
        }
        SortedMap<String, String> first = shown.isEmpty() ? new TreeMap<>() : shown.getFirst();
        List<Doubt> notes = notesOn(deployment, inventory, isCopied, data.isPresent());
        notes.addAll(notesOn(settings, first));
        notes.addAll(Kind.INCOMPLETE_COPY.ofEach(settings.guesses()));
        addVersion(deployment.version(), first);
        deployment.monitor().ifPresent(monitor -> first.putAll(settingsOf(monitor)));
        SortedMap<String, String> common =
                new TreeMap<>(directives.isEmpty() ? Map.of() : directives.getFirst());
        directives.forEach(own -> common.entrySet().retainAll(own.entrySet()));
        List<ObservedNode> nodes = new ArrayList<>();
        for (Member server : servers) {
            SortedMap<String, String> own = directives.get(nodes.size());
            own.keySet().removeAll(common.keySet());
            Place place = server.place();
            NodeId master =
                    server.isReplica() ? idOf(deployment.member(server.masterId()), servers) : null;
            nodes.add(
                    new ObservedNode(
                            idOf(server, servers),
                            master,
                            server.slots(),
                            0,
                            true,
                            new NodeOverrides(place.machine(), place.zone().orElse(""), own)));
        }
        boolean hasTimeout =
                deployment.isCluster() && deployment.settings().isKnown(Setting.NODE_TIMEOUT);
        return new Model(
                nodes,
                version,
                Optional.of(deployment.detectionTimeout())
                        .filter(_ -> hasTimeout)
                        .or(() -> nodeTimeoutIn(first)),
                common,
                shown,
                deployment.monitor().map(monitor -> groupOf(deployment, monitor, ports, copied)),
                ports.toOriginal(notes),
                data,
                Optional.empty());
    }

    /// @param selected the members that the scenario needs, even if they have failed
    private static List<Member> membersToCopy(Deployment deployment, List<Member> selected) {
        Predicate<Member> runs =
                member ->
                        member.isUp()
                                || member.hasSlots()
                                || selected.contains(member)
                                || selected.stream()
                                        .anyMatch(
                                                replica -> replica.masterId().equals(member.id()));
        return deployment.members(
                runs.and(member ->
                        !member.isReplica()
                                || deployment.find(member.masterId()).filter(runs).isPresent()));
    }

    /// The input's IDs may be shortened, and a scenario assigns its own anyway.
    private static NodeId idOf(Member server, List<Member> servers) {
        String number = Integer.toString(servers.indexOf(server) + 1);
        return new NodeId("0".repeat(ID_LENGTH - number.length()) + number);
    }

    private static SortedMap<String, String> directivesOf(
            Member server, CopiedDirectives copied, Deployment deployment) {
        SortedMap<String, String> directives = copied.of(server);
        for (Setting setting : Setting.values()) {
            String value = server.settings().get(setting);
            boolean hasOwnKey =
                    setting == Setting.NODE_TIMEOUT
                            || (setting == Setting.PRIORITY && server.isReplica());
            if (!hasOwnKey
                    && setting.appliesTo(deployment.isCluster())
                    && !value.equals(setting.defaultValue()))
                directives.put(setting.directive(), value);
        }
        return directives;
    }

    /// Failed Sentinels still count toward the majority, which a higher quorum imitates.
    private static SentinelGroup groupOf(
            Deployment group, MonitorSettings monitor, CopyPorts ports, CopiedDirectives copied) {
        int knownCount = group.sentinels().size();
        int runningCount = ports.sentinels().size();
        int quorum =
                runningCount == knownCount ? monitor.quorum() : monitor.sentinelsNeeded(knownCount);
        if (quorum > runningCount)
            throw new IllegalArgumentException(
                    "a failover needs %s Sentinels, but only %s are running; expected the text of a working group"
                            .formatted(quorum, runningCount));
        List<Integer> priorities =
                ports.servers().stream().filter(Member::isReplica).map(Member::priority).toList();
        return new SentinelGroup(
                runningCount,
                quorum,
                priorities,
                monitor.downAfter(),
                monitor.failoverTimeout(),
                monitor.parallelSyncs(),
                Stream.concat(copied.sentinelOptions().stream(), copied.rebootOption().stream())
                        .toList(),
                ports.sentinels().stream()
                        .map(Member::place)
                        .map(place -> new Location(place.machine(), place.zone().orElse("")))
                        .toList());
    }

    private static Map<String, String> settingsOf(MonitorSettings monitor) {
        return Map.of(
                WorldConfig.QUORUM,
                Integer.toString(monitor.quorum()),
                WorldConfig.DOWN_AFTER,
                Long.toString(monitor.downAfter().toMillis()),
                WorldConfig.FAILOVER_TIMEOUT,
                Long.toString(monitor.failoverTimeout().toMillis()),
                WorldConfig.PARALLEL_SYNCS,
                Integer.toString(monitor.parallelSyncs()));
    }

    private static List<Doubt> notesOn(ShownSettings settings, Map<String, String> shown) {
        List<String> texts = new ArrayList<>();
        if (!shown.isEmpty())
            texts.add("The copy has its own addresses and files, and neither your logins nor TLS.");
        if (!settings.unknown().isEmpty())
            texts.add(
                    "The copy lacks the directives %s."
                            .formatted(String.join(", ", settings.unknown())));
        return Kind.COPIED_INPUT.ofEach(texts);
    }

    /// @param hasData whether the input has INFO, from which the copy gets its `maxmemory`
    private static List<Doubt> notesOn(
            Deployment deployment,
            Inventory inventory,
            Predicate<Member> isCopied,
            boolean hasData) {
        List<Doubt> notes = new ArrayList<>();
        List<Member> omitted = deployment.members(isCopied.negate());
        if (!omitted.isEmpty())
            notes.add(
                    Kind.INCOMPLETE_COPY.of(
                            "Left out of the copy, because they are out of service: "
                                    + Member.names(omitted)
                                    + ". To copy a failed node as healthy, remove its flag from the input."));
        List<Member> revived = deployment.members(isCopied.and(member -> !member.isUp()));
        if (!revived.isEmpty())
            notes.add(
                    Kind.INCOMPLETE_COPY.of(
                            "These nodes are out of service, but start healthy in the copy, because they have slots or the scenario names them: "
                                    + Member.names(revived)
                                    + ". The result applies only once they are back."));
        if (omitted.stream().anyMatch(Member::isSentinel))
            notes.add(
                    Kind.COPIED_INPUT.of(
                            "The copy's quorum is at least a majority of all your Sentinels, because the failed ones still count."));
        if (!deployment.unassignedSlots().isEmpty())
            notes.add(
                    Kind.INCOMPLETE_COPY.of(
                            "The copy gives the %s slots that no node serves to its first master. Assign them in your cluster."
                                    .formatted(deployment.unassignedSlots().size())));
        SortedSet<String> ignored = new TreeSet<>();
        if (!deployment.openSlots().isEmpty()) ignored.add("open slots");
        for (Member member : deployment.members()) {
            if (deployment.isCluster()
                    && !member.settings()
                            .get(Setting.NODE_TIMEOUT)
                            .equals(deployment.settings().get(Setting.NODE_TIMEOUT)))
                ignored.add("differing node timeouts");
            member.settings().configuration().values().keySet().stream()
                    .filter(LikeClusterReader::mayMatterButIsNotCopied)
                    .forEach(ignored::add);
        }
        if (hasData) ignored.remove("maxmemory");
        for (Notice notice : inventory.notices())
            switch (notice.kind()) {
                case UNKNOWN -> ignored.add(notice.text());
                case OUTAGE, OPAQUE, FLAW, DOUBT ->
                        notes.add(
                                Kind.INCOMPLETE_COPY.of(
                                        "The copy may not show this: "
                                                + notice.text()
                                                + " See hearsay review."));
                case INCOMPLETE, WARNING, ASSUMPTION, DATA -> {}
            }
        if (!ignored.isEmpty())
            notes.add(
                    Kind.INCOMPLETE_COPY.of(
                            "The copy ignores %s. Add to the scenario what matters to you."
                                    .formatted(String.join(", ", ignored))));
        return notes;
    }

    private static boolean mayMatterButIsNotCopied(String directive) {
        var kind = DirectiveRole.of(directive).orElseThrow().kind();
        return kind != DirectiveRole.Kind.COPIED
                && kind != DirectiveRole.Kind.IRRELEVANT
                && !directive.matches(
                        "port|bind|protected-mode|replicaof|cluster-(enabled|port|config-file)|daemonize|dir|logfile|dbfilename|appenddirname|unixsocket");
    }
}
