package hearsay.simulations.faults.testbed;

import java.util.List;

/// A set of directed paths between the nodes of a group, which are identified by port.
@FunctionalInterface
public interface Route {

    boolean includes(int from, int to);

    /// Returns the paths between different groups of ports. A port in no group has none.
    static Route across(List<? extends List<Integer>> groups) {
        return (from, to) -> {
            int fromGroup = indexOf(groups, from);
            int toGroup = indexOf(groups, to);
            return fromGroup >= 0 && toGroup >= 0 && fromGroup != toGroup;
        };
    }

    private static int indexOf(List<? extends List<Integer>> groups, int port) {
        for (int i = 0; i < groups.size(); i++) if (groups.get(i).contains(port)) return i;
        return -1;
    }
}
