package hearsay.simulations.launcher.hosts;

import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.Validity;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `hearsay host`: runs the agent that makes this machine one of a group of hosts.
@Command(
        name = "host",
        subcommands = {HostsCommand.class, HostsCommand.Drain.class, HostsCommand.Remove.class},
        sortOptions = false,
        mixinStandardHelpOptions = true,
        header = "Adds this machine to a group that shares campaigns and clusters.",
        description = {
            "Runs an agent until Ctrl-C. The first agent prints the command to run on the"
                    + " next machine. Restarted without --join, an agent rejoins its group.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} host --bind 10.0.0.1",
            "  ${ROOT-COMMAND-NAME} host --bind 10.0.0.2 --join 10.0.0.1:7900 --token ...",
            "  ${ROOT-COMMAND-NAME} sim random-faults --seeds 1..100000 --on hosts"
        })
public final class HostCommand implements Callable<Integer> {

    private static final Duration CA_VALIDITY = Duration.ofDays(3650);

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            defaultValue = "127.0.0.1",
            description =
                    "The address at which other machines reach this one (default: ${DEFAULT-VALUE},"
                            + " which they cannot reach).")
    private String ip = "127.0.0.1";

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "" + HostAddress.DEFAULT_PORT,
            description =
                    "The agent's port. This port and the next must be open to the other machines"
                            + " (default: ${DEFAULT-VALUE}).")
    private int port;

    @Option(
            names = "--join",
            paramLabel = "ADDRESS",
            description = "The address of a running agent. Requires --token.")
    private Optional<String> seedAddress = Optional.empty();

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "The single-use token that the running agent printed, valid for an hour.")
    private Optional<String> token = Optional.empty();

    @Override
    public Integer call() throws IOException {
        if (seedAddress.isPresent() != token.isPresent())
            throw new ParameterException(
                    spec.commandLine(),
                    "--join and --token must be given together. Copy the whole line that %s host list prints on a machine of the group."
                            .formatted(ProgramName.NAME));
        HostAddress address = HostAddress.parse(ip + ":" + port);
        AgentDirectory directory = AgentDirectory.of(address);
        prepare(address, directory);
        var agent =
                new HostAgent(
                        directory,
                        HostAgent.Environment.ofThisMachine(),
                        spec.commandLine().getOut());
        Runtime.getRuntime().addShutdownHook(new Thread(agent::close));
        agent.termination().join();
        return 0;
    }

    /// Joins or founds a group, unless the directory belongs to one already.
    private void prepare(HostAddress address, AgentDirectory directory) throws IOException {
        if (seedAddress.isPresent()) {
            JoinHandshake joined =
                    JoinHandshake.perform(
                            JoinToken.parse(token.orElse(""))
                                    .orElseThrow(HostCommand::invalidToken),
                            HostAddress.parse(seedAddress.get()),
                            address);
            directory.write(joined.authority());
            directory.write(joined.self(), Roster.of(joined.others()));
            return;
        }
        JoinHandshake.bindPort(address.ip(), address.port()).close();
        JoinHandshake.bindPort(address.ip(), address.akkaPort()).close();
        if (directory.exists()) return;
        if (AgentDirectory.findRunning(AgentDirectory.all()).isPresent())
            throw new CommandFailedException(
                    "An agent is already running on this machine. To add another, use the command that %s host list prints, with --bind %s --port %s."
                            .formatted(ProgramName.NAME, address.ip(), address.port()));
        directory.write(
                CertificateAuthority.create(
                        "Hearsay hosts", Validity.of(Instant.now(), CA_VALIDITY)));
        directory.write(
                new KnownHost(KnownHost.firstUnusedName(List.of()), address), Roster.of(List.of()));
    }

    private static CommandFailedException invalidToken() {
        return new CommandFailedException(
                "The token is invalid or incomplete. Copy the whole line that %s host list prints on a machine of the group."
                        .formatted(ProgramName.NAME));
    }
}
