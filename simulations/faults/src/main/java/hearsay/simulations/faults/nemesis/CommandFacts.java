package hearsay.simulations.faults.nemesis;

import hearsay.gossip.model.NodeId;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.text.CommandRedactor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Derives from an operator's command and its reply what the checks need to know.
final class CommandFacts {

    private static final Pattern FORGET = Pattern.compile("(?i)CLUSTER\\s+FORGET\\s+(\\w{40})");
    private static final Pattern RESET = Pattern.compile("(?i)CLUSTER\\s+RESET");
    private static final Pattern ASSIGNS_ROLES =
            Pattern.compile(
                    "(?i)REPLICAOF|SLAVEOF|FAILOVER|CLUSTER\\s+(SETSLOT|(ADD|DEL|FLUSH)SLOTS|MIGRAT)");

    /// Matches the errors with which Redis answers a misspelt command.
    private static final Pattern NOT_UNDERSTOOD =
            Pattern.compile(
                    "(?i)-?ERR (unknown (command|subcommand|option)|wrong number|syntax error|unsupported CONFIG)");

    private CommandFacts() {}

    static Fact of(String command, Operator.Outcome outcome) {
        String line = command.strip();
        // A node may crash after it has saved the reset, and before it replies.
        boolean mayHaveRun = outcome.isSuccess() || outcome.equals(Operator.Outcome.NO_REPLY);
        if (!mayHaveRun)
            return NOT_UNDERSTOOD.matcher(outcome.text()).lookingAt()
                    ? Fact.Kind.COMMAND_NOT_UNDERSTOOD
                    : Fact.Kind.NONE;
        if (RESET.matcher(line).lookingAt()) return Fact.Kind.NODE_RESET;
        if (ASSIGNS_ROLES.matcher(line).lookingAt()) return Fact.Kind.ROLES_ORDERED;
        Matcher forget = FORGET.matcher(line);
        return outcome.isSuccess() && forget.matches()
                ? new Fact.NodeForgotten(new NodeId(forget.group(1)))
                : new Fact.CommandAccepted(
                        CommandRedactor.ofLine(line),
                        outcome.isSuccess() && !outcome.text().contains("QUEUED"));
    }
}
