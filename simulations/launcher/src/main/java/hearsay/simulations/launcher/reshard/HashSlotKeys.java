package hearsay.simulations.launcher.reshard;

import hearsay.gossip.routing.HashSlot;

/// Finds keys that hash to a given slot.
public final class HashSlotKeys {
    private HashSlotKeys() {}

    /// @param format the key, with `%s` for a number in the part that is hashed
    public static String find(String format, int slot) {
        for (int i = 0; ; i++) {
            String key = format.replace("%s", Integer.toString(i));
            if (HashSlot.of(key) == slot) return key;
        }
    }
}
