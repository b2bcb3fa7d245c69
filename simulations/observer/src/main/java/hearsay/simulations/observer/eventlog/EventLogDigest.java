package hearsay.simulations.observer.eventlog;

import hearsay.simulations.faults.testbed.FaultEvent;

/// A running 64-bit hash: FNV-1a over characters, with the MurmurHash3 finalizer for numbers so
/// that a small difference affects all bits.
///
/// It covers the time, source, type and fields of each event, but not its text.
///
/// Strings are hashed in full rather than by `hashCode`, whose 32 bits would collide too easily.
/// The result does not depend on the JVM.
final class EventLogDigest {

    private static final long OFFSET_BASIS = 0xcbf29ce484222325L;
    private static final long PRIME = 0x100000001b3L;

    private long entriesHash = OFFSET_BASIS;
    private long extrasHash = OFFSET_BASIS;

    void update(EventLogEntry entry) {
        entriesHash = mix(entriesHash ^ entry.nanos());
        entriesHash = hashString(entriesHash, entry.source());
        entriesHash = mix(entriesHash ^ entry.level().ordinal());
        entriesHash = hashString(entriesHash, entry.type());

        for (EntryContent.Detail detail : entry.details()) {
            // A reason is a sentence, and a real server's reply may have its process ID.
            if (detail.name().equals("reason") || detail.name().equals(FaultEvent.REPLY)) continue;
            entriesHash = hashString(entriesHash, detail.name());
            entriesHash =
                    hashString(
                            entriesHash,
                            detail.value() instanceof Enum<?> constant
                                    ? constant.name()
                                    : detail.value().toString());
        }
    }

    void updateExtra(long value) {
        extrasHash = mix(extrasHash ^ value);
    }

    long value() {
        return mix(entriesHash ^ Long.rotateLeft(extrasHash, 32));
    }

    private static long hashString(long hash, String text) {
        long folded = hash;
        for (int i = 0; i < text.length(); i++) folded = (folded ^ text.charAt(i)) * PRIME;
        return mix(folded ^ text.length());
    }

    private static long mix(long value) {
        long mixed = value * PRIME;
        mixed = (mixed ^ (mixed >>> 33)) * 0xff51afd7ed558ccdL;
        mixed = (mixed ^ (mixed >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return mixed ^ (mixed >>> 33);
    }
}
