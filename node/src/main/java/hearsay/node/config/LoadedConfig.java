package hearsay.node.config;

import java.util.List;
import java.util.Optional;

/// The configuration that a node starts with.
///
/// @param file the absolute path of redis.conf, the target of `CONFIG REWRITE`; empty if there is
///   no file
/// @param warnings log lines, one for each directive that has no effect
/// @param renames the `rename-command` directives, in order
/// @param sentinel the `sentinel` lines, which are left for a Sentinel to parse
public record LoadedConfig(
        Settings settings,
        Optional<String> file,
        List<String> warnings,
        List<Rename> renames,
        List<DirectiveLine> sentinel) {

    /// A `rename-command` directive. An empty new name disables the command.
    public record Rename(String command, String newName) {}
}
