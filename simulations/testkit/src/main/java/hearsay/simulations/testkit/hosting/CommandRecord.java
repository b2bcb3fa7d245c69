package hearsay.simulations.testkit.hosting;

import java.util.List;

/// An entry of the command log. The fields are those of `hearsay.node.fault.LoggedCommand`, with
/// the names of its enum constants as strings.
public record CommandRecord(
        long sequence,
        long timeMillis,
        int node,
        long connection,
        String address,
        String client,
        String library,
        String user,
        String command,
        List<String> args,
        List<String> keys,
        String outcome,
        String reply,
        String delivery,
        long faultId) {}
