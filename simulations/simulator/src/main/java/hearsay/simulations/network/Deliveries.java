package hearsay.simulations.network;

import hearsay.simulations.runtime.Agenda;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What has arrived in a network, and the [Tap] that watches its bus.
final class Deliveries {

    private final Agenda agenda;
    private long fingerprint = 0x9E3779B97F4A7C15L;
    private long count;
    private @Nullable Tap tap;
    private boolean areExchangesDirect;
    private int disturbances;
    private int openings;
    private boolean hasAnyEnded;
    private int taps;

    /// All processes that live and have a bus.
    private final List<LinkOwner> linkOwners = new ArrayList<>();

    Deliveries(Agenda agenda) {
        this.agenda = agenda;
    }

    /// Something was delivered now.
    ///
    /// @param kind a number for what it was
    void note(Place from, Place to, int kind, int length) {
        count++;
        mix(agenda.nanos());
        mix(((long) from.number() << 40) ^ ((long) to.number() << 16) ^ kind);
        mix(length);
    }

    private void mix(long value) {
        long mixed = (fingerprint ^ value) * 0xBF58476D1CE4E5B9L;
        fingerprint = mixed ^ (mixed >>> 29);
    }

    /// A number made of all that was noted.
    long fingerprint() {
        return fingerprint;
    }

    long count() {
        return count;
    }

    /// Two heartbeats were exchanged without packets.
    ///
    /// @param trace of who asked
    void noteExchange(long link, long trace) {
        count += 2;
        mix(agenda.nanos() ^ link << 32 ^ trace);
    }

    /// Something has changed of how messages are carried, or of who takes part.
    void disturbed() {
        disturbances++;
    }

    /// What was refused until now, or did not arrive, may arrive.
    void opened() {
        openings++;
    }

    /// A process has ended, so that links to it may be refused.
    void ended() {
        hasAnyEnded = true;
    }

    boolean hasAnyEnded() {
        return hasAnyEnded;
    }

    int openings() {
        return openings;
    }

    int disturbances() {
        return disturbances;
    }

    /// See [Network#exchangeDirectly].
    void exchangeDirectly() {
        areExchangesDirect = true;
    }

    boolean areExchangesDirect() {
        return areExchangesDirect;
    }

    List<LinkOwner> linkOwners() {
        return linkOwners;
    }

    /// How many have watched, the present one included.
    int taps() {
        return taps;
    }

    /// See [Tap#weighsPackets].
    boolean arePacketsWeighed() {
        return tap != null && tap.weighsPackets();
    }

    @Nullable Tap tap() {
        return tap;
    }

    void tap(@Nullable Tap newTap) {
        tap = newTap;
        taps++;
    }
}
