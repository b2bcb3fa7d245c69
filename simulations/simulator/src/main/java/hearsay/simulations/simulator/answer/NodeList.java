package hearsay.simulations.simulator.answer;

import java.util.ArrayList;
import java.util.List;

/// Names several nodes in little space, as in `7001, 7003-7005`.
final class NodeList {

    private static final int MAX_PARTS = 3;

    private NodeList() {}

    static String of(List<String> names) {
        List<String> parts = new ArrayList<>();
        for (int first = 0, last; first < names.size(); first = last + 1) {
            if (parts.size() == MAX_PARTS)
                return String.join(", ", parts) + " and " + (names.size() - first) + " more";
            last = first;
            while (last + 1 < names.size() && isNext(names.get(last), names.get(last + 1))) last++;
            parts.add(last == first ? names.get(first) : names.get(first) + "-" + names.get(last));
        }
        return String.join(", ", parts);
    }

    private static boolean isNext(String name, String next) {
        return name.matches("\\d{1,5}")
                && next.equals(Integer.toString(Integer.parseInt(name) + 1));
    }
}
