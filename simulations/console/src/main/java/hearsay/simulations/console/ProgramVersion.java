package hearsay.simulations.console;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Supplier;

/// The running version of Hearsay. A scenario and seed reproduce a run only in the same version.
public final class ProgramVersion {

    /// The system property in which the launcher script passes the commit.
    private static final String COMMIT_PROPERTY = "hearsay.commit";

    /// Only the jar with the main class declares its version.
    private static final String MAIN_PACKAGE = "hearsay.simulations";

    private static final String UNKNOWN = "unknown";

    /// Reads the jars on first use.
    private static final class Build {
        static final String FINGERPRINT = read();

        private static String read() {
            try {
                return Fingerprint.ofHearsay().substring(0, 8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private ProgramVersion() {}

    /// Returns a text that identifies the build, such as `0.1.0, commit 1ec3aaf7`. Agents and
    /// campaigns exchange the records of runs only if it is equal.
    public static String fullVersion() {
        return fullVersion(System.getProperty(COMMIT_PROPERTY, UNKNOWN), () -> Build.FINGERPRINT);
    }

    /// A commit that is unknown or has local changes does not identify the code, so the fingerprint
    /// of the jars is added.
    static String fullVersion(String commit, Supplier<String> fingerprint) {
        String named = version() + ", commit " + commit;
        boolean isExact = !commit.equals(UNKNOWN) && !commit.endsWith("-dirty");
        return isExact ? named : named + ", build " + fingerprint.get();
    }

    /// Returns the version number, such as `0.1.0`.
    public static String version() {
        var main = ProgramVersion.class.getClassLoader().getDefinedPackage(MAIN_PACKAGE);
        return Optional.ofNullable(main)
                .map(Package::getImplementationVersion)
                .orElse("(not from a jar)");
    }
}
