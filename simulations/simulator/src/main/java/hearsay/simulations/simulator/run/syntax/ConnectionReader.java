package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.ConfigUtil;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.load.workload.ConnectionOptions;
import hearsay.simulations.simulator.load.workload.ConnectionOptions.Address;
import hearsay.simulations.simulator.load.workload.LibraryOptions;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.Optional;

/// Parses and formats the `connection` section of a workload.
///
/// ```
/// connection { name = billing, resend = no, on-readonly = retry, socket-timeout = off
///   address = primary, mode = shared }                  see also LibraryReader
/// ```
final class ConnectionReader {

    static final String NO_TIMEOUT = "off";

    private ConnectionReader() {}

    /// @param runsCode whether the workload is a program, whose code decides what it sends again
    static ConnectionOptions read(ScenarioSection workload, WorldPlan world, boolean runsCode) {
        var defaults = ConnectionOptions.DEFAULT;
        ScenarioSection section = workload.section("connection");
        String name = section.text("name", defaults.name());
        boolean resend = section.flag("resend", !runsCode && RetryReader.applies(workload));
        var onReadOnly = section.enumValue("on-readonly", defaults.onReadOnly());
        var timeout =
                section.read(
                        "socket-timeout", defaults.socketTimeout(), ConnectionReader::parseTimeout);
        var address = section.enumValue("address", defaults.address());
        var mode = runsCode ? defaults.mode() : LibraryReader.readMode(section);
        Optional<LibraryOptions> library =
                runsCode
                        ? Optional.empty()
                        : LibraryReader.read(section, mode, RetryReader.applies(workload), world);
        boolean isIdeal = !runsCode && LibraryReader.isOwn(section);
        section.close();
        if (resend && runsCode)
            section.errors()
                    .add(
                            section.originOf("resend"),
                            "resend does not apply to code; expected RequestOptions.asIdempotent() or a retry in the code itself");
        if (address == Address.READER && world.managed().isEmpty())
            section.errors()
                    .add(
                            section.originOf("address"),
                            "only a managed primary has a reader address; expected world { managed {} }");
        return section.build(() ->
                        new ConnectionOptions(
                                name, resend, onReadOnly, timeout, address, mode, library, isIdeal))
                .orElse(defaults);
    }

    static Optional<Duration> parseTimeout(String text) {
        return text.equals(NO_TIMEOUT)
                ? Optional.empty()
                : Optional.of(Quantities.parseDuration(text));
    }

    /// Returns the section with a leading comma, or "" for the defaults.
    static String format(ConnectionOptions options) {
        return options.equals(ConnectionOptions.DEFAULT)
                ? ""
                : format(options, options.namesIdealClient() ? LibraryReader.format(options) : "");
    }

    /// Returns the section of a workload with `retry`.
    static String formatInFull(ConnectionOptions options) {
        return format(options, LibraryReader.format(options));
    }

    private static String format(ConnectionOptions options, String libraryKeys) {
        return ", connection { %sresend = %s, on-readonly = %s, socket-timeout = %s, address = %s%s%s }"
                .formatted(
                        options.name().isEmpty()
                                ? ""
                                : "name = " + ConfigUtil.quoteString(options.name()) + ", ",
                        options.resend() ? "yes" : "no",
                        ScenarioSection.keyword(options.onReadOnly()),
                        options.socketTimeout().map(Quantities::of).orElse(NO_TIMEOUT),
                        ScenarioSection.keyword(options.address()),
                        options.isShared()
                                ? ""
                                : ", mode = " + ScenarioSection.keyword(options.mode()),
                        libraryKeys);
    }
}
