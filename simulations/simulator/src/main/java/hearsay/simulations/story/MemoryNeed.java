package hearsay.simulations.story;

import java.util.List;
import java.util.Locale;

/// How much memory the worlds of a story need, so that one that is too large is refused before it
/// starts, and not after minutes.
///
/// Each node knows every other one and has two links with it: what a large world needs grows with
/// the square of its nodes.
public final class MemoryNeed {

    /// What a settled world keeps, half as much for the reports that nodes keep when many others
    /// fail, and as much again for garbage.
    private static final long BYTES_PER_NODE = 270_000;

    private static final long BYTES_PER_PAIR = 1_500;
    private static final double GIGABYTE = 1L << 30;

    private final long availableBytes;

    public MemoryNeed(long availableBytes) {
        this.availableBytes = availableBytes;
    }

    public static MemoryNeed inThisJvm() {
        return new MemoryNeed(Runtime.getRuntime().maxMemory());
    }

    /// How many worlds of that story fit side by side.
    ///
    /// @throws BadStory not even one does
    public int worlds(Story story) {
        return worlds(story.name(), story.world().nodes());
    }

    /// Likewise, of what is not a story.
    ///
    /// @param name of what needs them
    /// @param nodes of each world
    public int worlds(String name, long nodes) {
        long needed = bytes(nodes);
        if (needed <= availableBytes) return (int) Math.min(availableBytes / needed, 1 << 16);
        String text =
                String.format(
                        Locale.ROOT,
                        "%s nodes need about %.1f GB, and this JVM has %.1f GB; expected at most %s"
                                + " nodes, or more memory: HEARSAY_JAVA_OPTS=-Xmx%.0fg",
                        nodes,
                        needed / GIGABYTE,
                        availableBytes / GIGABYTE,
                        most(),
                        Math.ceil(needed / GIGABYTE));
        throw new BadStory(List.of(new BadStory.Mistake(name, 0, text)));
    }

    /// The nodes of the largest world that fits.
    private long most() {
        long nodes = 1;
        while (bytes(nodes + 1) <= availableBytes) nodes++;
        return nodes;
    }

    private static long bytes(long nodes) {
        return nodes * BYTES_PER_NODE + nodes * nodes * BYTES_PER_PAIR;
    }
}
