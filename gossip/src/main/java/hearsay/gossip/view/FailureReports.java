package hearsay.gossip.view;

import java.util.Arrays;
import java.util.BitSet;

/// Which masters say that which nodes cannot be reached, and when each said so last. Both are known
/// by their positions in the view.
///
/// ```
///                 accused:  7001   7004   7009        a column for each node that is accused
///   reporter 7000          12.3    12.3     ·
///   reporter 7002           9.8      ·     9.8        a row for each master that complains
///   reports                  2       1      1
/// ```
///
/// A heartbeat names all nodes that its sender suspects, and so it writes into one row. When
/// hundreds of a thousand masters fail together, each member hears a million reports a minute.
/// While no master complains, nothing is allocated.
///
/// Source: Redis Cluster specification, "Failure detection": reports are valid for twice the node
/// timeout.
final class FailureReports {

    private static final int NONE = Integer.MIN_VALUE;
    private static final int[] NO_REPORTS = {};

    /// Times are counted from another moment long before they could overflow.
    private static final long FARTHEST_MILLIS = 1L << 30;

    /// By reporter, then by column: when it said so, in milliseconds after [#origin].
    private int[][] rows = {};

    /// By the position of the accused node its column plus one; 0 for none.
    private char[] columns = {};

    private final BitSet takenColumns = new BitSet();

    /// By column.
    private int[] counts = {};

    /// By column: no report is older than this. It may be too early after one was renewed.
    private long[] oldest = {};

    private long origin;

    /// Returns whether the report is new; otherwise an old one was renewed.
    boolean add(int reporter, int accused, long nowMillis) {
        if (!isAccused(accused)) begin(accused, nowMillis);
        if (Math.abs(nowMillis - origin) > FARTHEST_MILLIS) countFrom(nowMillis);
        int column = columns[accused] - 1;
        int[] row = row(reporter, column);
        boolean isNew = row[column] == NONE;
        if (isNew) counts[column]++;
        row[column] = (int) (nowMillis - origin);
        return isNew;
    }

    private void begin(int accused, long nowMillis) {
        int column = takenColumns.nextClearBit(0);
        takenColumns.set(column);
        if (accused >= columns.length) columns = Arrays.copyOf(columns, room(accused));
        if (column >= counts.length) {
            counts = Arrays.copyOf(counts, room(column));
            oldest = Arrays.copyOf(oldest, counts.length);
        }
        columns[accused] = (char) (column + 1);
        oldest[column] = nowMillis;
    }

    private void countFrom(long nowMillis) {
        for (int[] row : rows) {
            for (int i = 0; i < row.length; i++) {
                if (row[i] == NONE) continue;
                row[i] = Math.clamp(origin + row[i] - nowMillis, NONE + 1, Integer.MAX_VALUE);
            }
        }
        origin = nowMillis;
    }

    /// That of a reporter, wide enough for the column.
    private int[] row(int reporter, int column) {
        if (reporter >= rows.length) {
            int from = rows.length;
            rows = Arrays.copyOf(rows, room(reporter));
            Arrays.fill(rows, from, rows.length, NO_REPORTS);
        }
        int[] row = rows[reporter];
        if (column < row.length) return row;
        int[] wider = Arrays.copyOf(row, counts.length);
        Arrays.fill(wider, row.length, wider.length, NONE);
        rows[reporter] = wider;
        return wider;
    }

    private static int room(int index) {
        return index + 1 + index / 8;
    }

    /// Whether there is any report, also one that is too old to count.
    boolean isAccused(int accused) {
        return accused < columns.length && columns[accused] != 0;
    }

    /// How many reports there are, with those that are too old to count.
    int kept(int accused) {
        return isAccused(accused) ? counts[columns[accused] - 1] : 0;
    }

    /// Returns whether there was a report to take back.
    boolean remove(int reporter, int accused) {
        if (!isAccused(accused) || reporter >= rows.length) return false;
        int column = columns[accused] - 1;
        int[] row = rows[reporter];
        if (column >= row.length || row[column] == NONE) return false;
        row[column] = NONE;
        if (--counts[column] == 0) end(accused, column);
        return true;
    }

    private void end(int accused, int column) {
        columns[accused] = 0;
        takenColumns.clear(column);
        if (!takenColumns.isEmpty()) return;
        rows = new int[0][];
        columns = new char[0];
        counts = new int[0];
        oldest = new long[0];
    }

    /// How many reports are not older than `validityMillis`; older ones are dropped.
    int count(int accused, long nowMillis, long validityMillis) {
        if (!isAccused(accused)) return 0;
        int column = columns[accused] - 1;
        if (nowMillis - oldest[column] <= validityMillis) return counts[column];
        oldest[column] = nowMillis;
        for (int reporter = 0; reporter < rows.length && isAccused(accused); reporter++) {
            int[] row = rows[reporter];
            if (column >= row.length || row[column] == NONE) continue;
            long reportedAt = origin + row[column];
            if (nowMillis - reportedAt > validityMillis) remove(reporter, accused);
            else oldest[column] = Math.min(oldest[column], reportedAt);
        }
        return kept(accused);
    }

    /// A node leaves the view, with its reports and those about it; those behind it move up.
    void forget(int position) {
        for (int accused = 0; accused < columns.length; accused++) remove(position, accused);
        for (int reporter = 0; reporter < rows.length; reporter++) remove(reporter, position);
        if (position < rows.length) {
            System.arraycopy(rows, position + 1, rows, position, rows.length - position - 1);
            rows[rows.length - 1] = NO_REPORTS;
        }
        if (position < columns.length) {
            System.arraycopy(
                    columns, position + 1, columns, position, columns.length - position - 1);
            columns[columns.length - 1] = 0;
        }
    }
}
