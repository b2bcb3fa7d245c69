package hearsay.simulations.console;

import java.util.Optional;

/// Which Hearsay runs here. The same story and seed give the same run only in the same version.
public final class ProgramVersion {

    /// The system property with which the launcher's script tells of which commit this is.
    private static final String COMMIT = "hearsay.commit";

    /// Of all jars, only that of the main class says its version.
    private static final String PACKAGE_OF_MAIN_CLASS = "hearsay.simulations";

    private ProgramVersion() {}

    /// For instance `0.1.0, commit 1ec3aaf7`.
    public static String text() {
        return number() + ", commit " + System.getProperty(COMMIT, "unknown");
    }

    /// For instance `0.1.0`.
    public static String number() {
        var main = ProgramVersion.class.getClassLoader().getDefinedPackage(PACKAGE_OF_MAIN_CLASS);
        return Optional.ofNullable(main)
                .map(Package::getImplementationVersion)
                .orElse("(not from a jar)");
    }
}
