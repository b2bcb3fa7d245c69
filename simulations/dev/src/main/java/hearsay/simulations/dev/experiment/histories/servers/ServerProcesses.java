package hearsay.simulations.dev.experiment.histories.servers;

import hearsay.simulations.dev.experiment.histories.runner.HistoryClient;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.faults.nemesis.NodeControl;
import hearsay.simulations.launcher.command.ProcessTestbed;
import hearsay.simulations.launcher.command.TemporaryCluster;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.run.realtime.ProcessGroup;
import hearsay.simulations.run.realtime.WorldKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Real servers or Hearsay JVMs, one process per node, on loopback ports.
///
/// Real servers start from scratch for every history. JVMs are expensive to start, so they are
/// reused, except when a history is run again.
public final class ServerProcesses implements Servers {

    private static final DateTimeFormatter LOG_TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
    private static final Pattern LOG_LINE = Pattern.compile("\\S+ \\d+ \\w+ \\d+ (\\S+) (.*)");

    private final NodeKind kind;
    private final ServerSetup setup;
    private final int firstPort;
    private final TemporaryCluster cluster;
    private final NodeControl control;
    private final Map<Integer, LaunchedMember> members = new TreeMap<>();
    private final List<String> logLines = new ArrayList<>();

    /// @param out receives the location of the logs if the experiment fails
    public ServerProcesses(NodeKind kind, ServerSetup setup, int firstPort, PrintWriter out)
            throws IOException {
        this.kind = kind;
        this.setup = setup;
        this.firstPort = firstPort;
        cluster = new TemporaryCluster(out);
        control = NodeControl.of(cluster.testbed(ProcessTestbed.Completion.AWAITED));
    }

    @Override
    public String name() {
        return kind.isHearsay() ? WorldKind.JVMS.toString() : setup.releases();
    }

    @Override
    public void prepare(int run) throws IOException {
        logLines.clear();
        for (int node = 0; node < TargetProcess.COUNT; node++) {
            if (run > 0) kill(node);
            if (!isAlive(node)) deleteFiles(node);
            Files.write(directoryOf(node).log(), new byte[0]);
        }
    }

    @Override
    public void start(int node) throws IOException {
        if (isAlive(node)) return;
        ProcessDirectory directory = directoryOf(node);
        String config = directory.configFile().toString();
        directory.start(
                kind.isHearsay()
                        ? kind.command(List.of(directory.configFile()), jvmOptions())
                        : List.of(setup.programOf(node).program(), config),
                process -> record(node, process));
    }

    /// The state file lets the testbed find the processes, and the reaper if this JVM is killed.
    private void record(int node, ProcessHandle process) {
        members.put(node, LaunchedMember.of(host(node), port(node), kind, process));
        new StateFile(true, List.of(), List.copyOf(members.values())).write(cluster.directory());
    }

    private static List<String> jvmOptions() {
        String options = System.getenv().getOrDefault("HEARSAY_JAVA_OPTS", "").strip();
        return options.isEmpty() ? List.of() : List.of(options.split("\\s+", -1));
    }

    @Override
    public NodeControl control() {
        return control;
    }

    private void kill(int node) {
        if (isAlive(node)) control.kill(port(node));
    }

    @Override
    public void deleteFiles(int node) throws IOException {
        ProcessDirectory directory = directoryOf(node);
        directory.clear(false);
        List<List<String>> directives = new ArrayList<>();
        directives.add(List.of("port", Integer.toString(port(node))));
        directives.add(List.of("bind", host(node)));
        directives.add(List.of("dir", directory.path().toString()));
        directives.add(List.of("save", ""));
        setup.directives().forEach((name, value) -> directives.add(List.of(name, value)));
        if (kind.isHearsay())
            directives.add(
                    List.of("hearsay-version", setup.programOf(node).emulatedVersion().id()));
        directory.create(directives);
    }

    private boolean isAlive(int node) {
        return Optional.ofNullable(members.get(node)).flatMap(LaunchedMember::process).isPresent();
    }

    @Override
    public String host(int node) {
        return ProcessGroup.HOST;
    }

    @Override
    public int port(int node) {
        return firstPort + node;
    }

    @Override
    public HistoryClient connect(int node) throws IOException {
        return new HistoryClient(port(node));
    }

    @Override
    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void sleep(long millis) throws InterruptedException {
        Thread.sleep(millis);
    }

    @Override
    public void log(String text) {
        logLines.add(LOG_TIME.format(LocalTime.now(ZoneId.systemDefault())) + " == " + text);
    }

    @Override
    public String finish() throws IOException {
        for (int node = 0; node < TargetProcess.COUNT; node++) {
            if (!kind.isHearsay()) kill(node);
            String time = "";
            for (String line :
                    Files.readAllLines(directoryOf(node).log(), StandardCharsets.ISO_8859_1)) {
                Matcher matcher = LOG_LINE.matcher(line);
                boolean hasTime = matcher.matches();
                if (hasTime) time = matcher.group(1);
                logLines.add(time + " node " + node + " " + (hasTime ? matcher.group(2) : line));
            }
        }
        logLines.sort(Comparator.comparing(line -> line.substring(0, line.indexOf(' '))));
        return String.join("\n", logLines) + "\n";
    }

    private ProcessDirectory directoryOf(int node) {
        return new ProcessDirectory(cluster.directory().resolve(Integer.toString(port(node))));
    }

    @Override
    public void markSucceeded() {
        cluster.markSucceeded();
    }

    @Override
    public void close() {
        members.keySet().forEach(this::kill);
        cluster.close();
    }
}
