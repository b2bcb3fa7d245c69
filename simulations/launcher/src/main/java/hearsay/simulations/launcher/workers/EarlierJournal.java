package hearsay.simulations.launcher.workers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/// A journal that `--resume` cannot continue: a database of another version or of other parameters,
/// or a `.seeds` file of commit 6dde047e. The file is only read, never changed or deleted.
///
/// Another version may give a seed another history or other findings, and only a run can show that
/// it does not. So the seeds are run again, and the outcomes are compared.
public final class EarlierJournal {

    /// The position of `Violated` in the permitted subclasses of [Verdict].
    private static final int VIOLATED = 1;

    private static final String SELECT_EVENTS = "SELECT \"event_payload\" FROM \"event_journal\"";

    /// @param failedInvariants the names of the violated and undecided invariants
    private record Outcome(long hash, List<String> failedInvariants, List<Double> metrics) {}

    private final Path file;
    private final Map<Long, Outcome> outcomes = new HashMap<>();
    private boolean isUnreadable;
    private int sameCount;
    private int comparedCount;

    /// Returns the other journals of scenarios with this name. Neither their version nor their
    /// parameters are stored.
    public static List<EarlierJournal> findAll(CampaignJournal current, CampaignSpec spec)
            throws IOException {
        List<EarlierJournal> journals = new ArrayList<>();
        String glob = CampaignJournal.filePrefix(spec) + "[0-9a-f]".repeat(12) + ".{seeds,mv.db}";
        try (var files = Files.newDirectoryStream(current.path().resolveSibling(""), glob)) {
            for (Path file : files)
                if (!file.equals(current.file())) journals.add(new EarlierJournal(file));
        }
        journals.sort(Comparator.comparing(journal -> journal.file));
        return journals;
    }

    private EarlierJournal(Path file) {
        this.file = file;
        try {
            if (file.toString().endsWith(".seeds")) readSeedsFile();
            else readDatabase();
        } catch (IOException | SQLException _) {
            isUnreadable = true;
        }
    }

    /// Reads the events as JSON trees, so that the result's record may have changed since.
    private void readDatabase() throws IOException, SQLException {
        var mapper = new ObjectMapper();
        try (var connection = CampaignJournal.openReadOnly(file);
                var statement = connection.createStatement();
                var events = statement.executeQuery(SELECT_EVENTS)) {
            while (events.next()) {
                try (var json = new GZIPInputStream(events.getBinaryStream(1))) {
                    mapper.readTree(json).path("results").forEach(this::addResult);
                }
            }
        }
    }

    private void addResult(JsonNode result) {
        List<String> invariants = new ArrayList<>();
        for (JsonNode verdict : result.path("failedVerdicts"))
            invariants.add(verdict.at("/invariant/name").asText());
        List<Double> metrics = new ArrayList<>();
        for (JsonNode metric : result.path("metrics")) metrics.add(metric.path("value").asDouble());
        outcomes.put(
                result.path("seed").asLong(),
                new Outcome(result.path("hash").asLong(), invariants, metrics));
    }

    private void readSeedsFile() throws IOException {
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            while (true) readEntry(new DataInputStream(new ByteArrayInputStream(readBytes(in))));
        } catch (EOFException _) {
            // The end of the file, or an entry that is cut off or damaged.
        }
    }

    /// An entry is the components of the release's result record in order, lists with their size.
    private void readEntry(DataInputStream in) throws IOException {
        long seed = in.readLong();
        List<String> invariants = new ArrayList<>();
        for (int verdicts = in.readInt(); verdicts > 0; verdicts--) {
            int type = in.readInt();
            invariants.add(new String(readBytes(in), UTF_8));
            readBytes(in); // description
            in.readInt(); // severity
            readBytes(in); // text or reason
            if (type != VIOLATED) continue;
            in.readLong(); // time
            readBytes(in); // subject
        }
        List<Double> values = new ArrayList<>();
        for (int metrics = in.readInt(); metrics > 0; metrics--) {
            readBytes(in); // name
            values.add(in.readDouble());
            readBytes(in); // unit
        }
        outcomes.put(seed, new Outcome(in.readLong(), invariants, values));
    }

    private static byte[] readBytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > in.available()) throw new EOFException();
        return in.readNBytes(length);
    }

    public String describe() {
        if (isUnreadable)
            return file + " is damaged, or another campaign is using it. It is left as it is.";
        return "%s is from another version of Hearsay or for other parameters, and has %s readable seeds. Their results cannot be mixed with this campaign's, so the seeds are run again and compared. The file is kept, and the version and command that wrote it can still resume it."
                .formatted(file, outcomes.size());
    }

    public boolean hasResults() {
        return !isUnreadable && !outcomes.isEmpty();
    }

    public synchronized void compare(SeedResult result) {
        Outcome outcome = outcomes.get(result.seed());
        if (outcome == null) return;
        List<String> invariants =
                result.failedVerdicts().stream()
                        .map(verdict -> verdict.invariant().name())
                        .toList();
        comparedCount++;
        // The hashes of d8e96002 and earlier were computed in another way, and they counted no
        // redirects.
        boolean hasSameMetrics =
                !outcome.metrics.isEmpty()
                        && outcome.metrics.equals(
                                result.metrics().stream()
                                        .filter(metric -> !MetricId.REDIRECTS.contains(metric.id()))
                                        .filter(Metric::wasSeen)
                                        .map(Metric::value)
                                        .toList());
        if (outcome.failedInvariants.equals(invariants)
                && (outcome.hash == result.hash() || hasSameMetrics)) sameCount++;
    }

    public synchronized String describeComparison() {
        String advice =
                sameCount > 0 && sameCount == outcomes.size()
                        ? "the file can be deleted"
                        : "the file may belong to other parameters or seeds, or the simulator has changed";
        return "%s of %s seeds have the same hash or metrics, and the same verdicts, as in %s. The report has the results of this release; %s."
                .formatted(sameCount, comparedCount, file, advice);
    }
}
