package hearsay.gossip.version;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;

/// The RDB version that each release line writes, also where Hearsay has no model of it.
///
/// Sources: the release notes, and the servers from 7.2 to 8.8 and Valkey 9.0 and 9.1.
public final class SnapshotFormat {
    private record Row(Release first, int version) {}

    private static final List<Row> ROWS =
            List.of(
                    new Row(Release.redis("5.0.0"), 9),
                    new Row(Release.redis("7.0.0"), 10),
                    new Row(Release.redis("7.2.0"), 11),
                    new Row(Release.redis("7.4.0"), 12),
                    new Row(Release.redis("8.6.0"), 13),
                    new Row(Release.redis("8.8.0"), 14),
                    new Row(Release.redis("8.10.0"), 15),
                    new Row(Release.redis("8.12.0"), 17),
                    new Row(Release.valkey("7.2.0"), 11),
                    new Row(Release.valkey("9.0.0"), 80),
                    new Row(Release.valkey("9.2.0"), 81));

    private static final Comparator<Release> BY_LINE =
            Comparator.comparingInt(Release::major).thenComparingInt(Release::minor);

    private SnapshotFormat() {}

    /// Returns empty for a line before the first row, or after the last.
    public static OptionalInt of(Release release) {
        List<Row> rows =
                ROWS.stream().filter(row -> row.first.isValkey() == release.isValkey()).toList();
        if (BY_LINE.compare(release, rows.getLast().first) > 0) return OptionalInt.empty();
        return rows.reversed().stream()
                .filter(row -> BY_LINE.compare(row.first, release) <= 0)
                .mapToInt(Row::version)
                .findFirst();
    }
}
