package hearsay.simulations.launcher.deployment.input;

import hearsay.node.command.Commands;
import hearsay.node.dispatch.CommandTable;
import hearsay.node.dispatch.Flag;
import hearsay.simulations.simulator.world.ReportedData.Reading;
import java.util.Optional;

/// The write commands in the section Commandstats of an INFO.
///
/// The numbers of pages were measured on forks of Redis 7.2 and 8.8 and Valkey 9.1, with writes to
/// random elements, and are near the highest results.
record InfoWrites(InfoSample info) {

    private static final String PREFIX = "cmdstat_";
    private static final CommandTable COMMANDS = Commands.allVersions();

    /// A write to a hash or a set changes the element and its entry in the hash table.
    private static final double ELEMENT_PAGES = 1.5;

    /// A write to a sorted set also changes its neighbours on each level of the skip list.
    private static final double SKIP_LIST_PAGES = 9;

    Optional<Double> calls() {
        return info.sum(InfoWrites::isWrite, "calls");
    }

    /// Returns the average [hearsay.simulations.simulator.world.memory.DataShape#pagesPerWrite] of
    /// the calls.
    Reading pagesPerWrite(double pagesPerKey) {
        Optional<Double> calls = calls();
        if (calls.isEmpty())
            return new Reading(SKIP_LIST_PAGES, "as for sorted sets, without commandstats");
        double pages = 0;
        for (String field : info.fields().keySet())
            if (isWrite(field))
                pages +=
                        info.sum(field::equals, "calls").orElse(0.0)
                                * pagesOf(field.substring(PREFIX.length()), pagesPerKey);
        return new Reading(pages / calls.get(), "commandstats");
    }

    private static double pagesOf(String command, double pagesPerKey) {
        boolean computesWholeValue = command.matches("(?!restore).*store|sort|copy|bitop|pfmerge");
        if (computesWholeValue) return pagesPerKey;
        boolean changesOnlyEnds = command.matches("x(?!del).*|b?[lr](push|m?pop|move|trim).*");
        if (changesOnlyEnds) return 0;
        return command.matches("b?z.*|geoadd") ? SKIP_LIST_PAGES : ELEMENT_PAGES;
    }

    private static boolean isWrite(String field) {
        if (!field.startsWith(PREFIX)) return false;
        var command = COMMANDS.findByFullName(field.substring(PREFIX.length()));
        return command != null && command.is(Flag.WRITE);
    }
}
