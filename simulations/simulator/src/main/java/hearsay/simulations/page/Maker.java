package hearsay.simulations.page;

import hearsay.simulations.console.ProgramVersion;

/// Who made a page, on which machine: reports are compared, and figures depend on it.
final class Maker {

    private Maker() {}

    static String text() {
        String commit = System.getProperty("hearsay.commit", "");
        return "Hearsay %s%s, JDK %s, %s cores, %s %s"
                .formatted(
                        ProgramVersion.number(),
                        commit.isEmpty() ? "" : " (" + commit + ")",
                        Runtime.version(),
                        Runtime.getRuntime().availableProcessors(),
                        System.getProperty("os.name"),
                        System.getProperty("os.arch"));
    }
}
