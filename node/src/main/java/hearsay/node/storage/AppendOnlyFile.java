package hearsay.node.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.node.config.Settings;
import hearsay.node.persistence.CommandWriter;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Propagation;
import hearsay.node.server.Propagation.Audience;
import hearsay.node.server.TurnClock;
import hearsay.node.storage.AofFiles.Named;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Every command that changes something, in a file, in the order in which they took effect.
///
/// This is about what stands in it; [AofFiles] knows its files, and [AofWriter] brings it to the
/// disk.
///
/// Source: Redis documentation of persistence, "Append-only file".
public final class AppendOnlyFile implements Propagation.Sink {

    private enum State {
        OFF,
        ON,

        /// Switched on while the server runs: it counts when its base is complete.
        BEGINNING
    }

    private final AofFiles files;
    private final AofWriter writer;
    private final Background background;
    private final SnapshotFile.Maker maker;
    private final Propagation propagation;
    private final TurnClock clock;
    private final Settings settings;
    private final CommandWriter commands;
    private State state = State.OFF;

    /// How often it was switched on while the server ran: what was begun for an earlier time does
    /// not have what changed between them.
    private long beginnings;

    /// Of all files before the one that is written.
    private long formerSize;

    private long sizeAfterRewrite;
    private long stampedSecond;

    /// @param maker makes its bases
    AppendOnlyFile(
            AofFiles files,
            AofWriter writer,
            Background background,
            SnapshotFile.Maker maker,
            Propagation propagation,
            TurnClock clock,
            Settings settings) {
        this.files = files;
        this.writer = writer;
        this.background = background;
        this.maker = maker;
        this.propagation = propagation;
        this.clock = clock;
        this.settings = settings;
        commands = new CommandWriter(writer::gather);
    }

    public boolean isOn() {
        return state != State.OFF;
    }

    /// Whether it is complete up to now, and what changes is appended.
    boolean isComplete() {
        return state == State.ON;
    }

    boolean isBeginning() {
        return state == State.BEGINNING;
    }

    /// What brings it to the disk.
    AofWriter writer() {
        return writer;
    }

    /// DEBUG AOF-FLUSH-SLEEP.
    public void slowDown(long micros) {
        writer.slowDown(micros);
    }

    long currentSize() {
        return formerSize + writer.size();
    }

    long sizeAfterRewrite() {
        return sizeAfterRewrite;
    }

    /// Whether what was appended up to there would survive a power cut.
    boolean hasForGood(long position) {
        return state == State.ON && writer.isSynced(position);
    }

    // ---- Files. ----

    /// Looks which files there are.
    void find() throws IOException {
        files.find();
    }

    /// What is to be loaded.
    List<Loading.Source> sources() throws IOException {
        return files.sources();
    }

    /// From now on all that changes is appended, behind what was just loaded.
    void begin() throws IOException {
        files.makeFolder();
        if (files.isEmpty()) {
            var base = files.nextBase();
            maker.begin(files.path(base), true).complete();
            files.beginWith(base);
        }
        files.tidied().take();
        state = State.ON;
        writer.counts(true);
        if (files.hasIncrement()) {
            var file = files.openLast();
            writer.goOnIn(file, file.size(), List.of());
        } else {
            openNext(Named.FOR_GOOD);
        }
        formerSize = files.size() - writer.size();
        // What was appended since counts as growth, however often the node is restarted.
        sizeAfterRewrite = files.baseSize();
        propagation.add(this);
    }

    private void openNext(Named named) throws IOException {
        var opened = files.openNext(named);
        formerSize += writer.size();
        writer.goOnIn(opened, 0, named == Named.FOR_NOW ? files.naming() : List.of());
        commands.forgetDatabase();
    }

    // ---- Switched on and off while the server runs. ----

    /// It begins anew, with all that there is now.
    void switchOn() {
        state = State.BEGINNING;
        writer.counts(false);
        beginnings++;
        propagation.add(this);
    }

    void switchOff() {
        propagation.remove(this);
        boolean wasComplete = isComplete();
        // Clients that wait for it hear that it is off, not that it is synced.
        state = State.OFF;
        if (wasComplete) writer.finish();
        writer.close();
        files.dropEarly();
    }

    /// Writes and syncs all that is left.
    void finish() {
        if (state != State.OFF) writer.finish();
    }

    // ---- A rewrite. ----

    /// @param first the number of the first increment behind the new base
    /// @param beginning see [#beginnings]
    record Rewrite(AofManifest.Part base, String path, long first, long beginning) {}

    /// Has the disk do in the background most of what [#beginRewrite] would have to wait for.
    void prepareRewrite(Consumer<@Nullable IOException> then) {
        writer.syncAhead(then);
    }

    /// What changes from now on goes into another file.
    ///
    /// @return the base that is to stand before that file
    Rewrite beginRewrite() throws IOException {
        files.makeFolder();
        // What was appended before the file counts is part of its base.
        if (state == State.BEGINNING) writer.forgetGathered();
        // A power cut could take the end of this file and leave what stands in the next one.
        writer.finish();
        if (writer.unwritten() > 0) throw new IOException(writer.failure());
        if (state == State.ON && !writer.isSynced(writer.appended())) {
            throw new IOException("the present file cannot be synced");
        }
        long first = files.nextIncrement();
        switch (state) {
            case ON -> openNext(Named.FOR_NOW);
            case BEGINNING -> openNext(Named.LATER);
            case OFF -> {}
        }
        var base = files.nextBase();
        return new Rewrite(base, files.path(base), first, beginnings);
    }

    /// The new base is complete: once the manifest names it, it counts.
    void rewritten(Rewrite rewrite, long baseSize, Consumer<@Nullable IOException> then) {
        take(
                files.rewritten(rewrite.base(), rewrite.first()),
                failure -> {
                    if (failure == null) counts(rewrite, baseSize);
                    then.accept(failure);
                });
    }

    /// There is no new base: what was to stand behind the first one is of no use.
    void notRewritten() {
        if (state == State.BEGINNING) files.dropEarly();
    }

    private void counts(Rewrite rewrite, long baseSize) {
        formerSize = baseSize;
        sizeAfterRewrite = currentSize();
        if (state != State.BEGINNING || rewrite.beginning() != beginnings) return;
        state = State.ON;
        writer.counts(true);
        writer.syncSoon();
    }

    /// Deletes what a rewrite has replaced.
    void tidy(Consumer<@Nullable IOException> then) {
        take(files.tidied(), then);
    }

    /// The same, done when this returns if the disk is quick.
    void tidyPromptly(Consumer<@Nullable IOException> then) {
        var change = files.tidied();
        background.performPromptly(change.steps(), failure -> changed(change, failure, then));
    }

    private void take(AofFiles.Change change, Consumer<@Nullable IOException> then) {
        background.perform(change.steps(), failure -> changed(change, failure, then));
    }

    private static void changed(
            AofFiles.Change change,
            @Nullable IOException failure,
            Consumer<@Nullable IOException> then) {
        if (failure == null) change.then().run();
        then.accept(failure);
    }

    // ---- What changes. ----

    @Override
    public void append(int database, Arguments command) {
        if (settings.storage().timestamps()) stamp();
        commands.write(database, command);
    }

    @Override
    public Audience audience() {
        return Audience.FILES;
    }

    private void stamp() {
        long second = clock.nowMillis() / 1000;
        if (second == stampedSecond) return;
        stampedSecond = second;
        var note = ("#TS:" + second + "\r\n").getBytes(US_ASCII);
        writer.gather(note, 0, note.length);
    }

    /// What one turn of the loop has brought about goes to the disk. Only if it [is on][#isOn].
    void endTurn() {
        writer.endTurn();
    }
}
