package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.Launcher;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests completion in the real shells. Shells that are not installed are skipped.
@DisplayName("hearsay completion")
@ComputeOnly
class CompletionIT {

    @TempDir private Path directory = Path.of("");

    @BeforeEach
    void createNodeDirectories() throws IOException {
        Files.createDirectories(directory.resolve(".hearsay/7000"));
        Files.createDirectories(directory.resolve(".hearsay/7001"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "fish"})
    void completes_commands_options_directives_and_values(String shell) throws Exception {
        assertThat(complete(shell, "hearsay stat")).containsExactly("status");
        assertThat(complete(shell, "hearsay up --mast"))
                .containsExactlyInAnyOrder(
                        "--masters", "--master-name", "--masterauth", "--masteruser");
        assertThat(complete(shell, "hearsay up --cluster ")).containsExactlyInAnyOrder("yes", "no");
        assertThat(complete(shell, "hearsay node --maxmemory-p"))
                .containsExactly("--maxmemory-policy");
        assertThat(complete(shell, "hearsay completion "))
                .containsExactlyInAnyOrder("bash", "zsh", "fish");
        assertThat(complete(shell, "hearsay cluster reshard --method at"))
                .containsExactly("atomic");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "fish"})
    void completes_scenarios_and_local_node_ports(String shell) throws Exception {
        assertThat(complete(shell, "hearsay sim kill-")).contains("kill-master");
        assertThat(complete(shell, "hearsay sim museum/data-")).containsExactly("museum/data-age");
        assertThat(complete(shell, "hearsay kill 70")).containsExactlyInAnyOrder("7000", "7001");
    }

    @Test
    void zsh_completes_unambiguous_command() throws Exception {
        assertThat(run("zsh", ZSH_SCRIPT)).contains("<hearsay status >");
    }

    private static final String ZSH_SCRIPT =
            """
            zmodload zsh/zpty
            zpty terminal zsh -f -i
            zpty -w terminal 'autoload -U compinit; compinit -u -D; source ./script'
            zpty -w terminal 'show() { BUFFER="print \\"<$BUFFER>\\""; zle accept-line }; zle -N show; bindkey "^X" show'
            zpty -w terminal $'hearsay stat\\t\\C-x'
            zpty -r terminal output '*<hearsay*>*<hearsay*>*'
            print -r -- $output
            zpty -d terminal
            """;

    private List<String> complete(String shell, String line) throws Exception {
        String program =
                shell.equals("fish")
                        ? "source ./script; complete -C '" + line + "' | string split -f 1 \\t"
                        : """
                        source ./script
                        line='%s'
                        COMP_WORDS=($line)
                        if [ "${line%% }" != "$line" ]; then COMP_WORDS+=(''); fi
                        COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
                        _hearsay
                        printf '%%s\\n' "${COMPREPLY[@]}"
                        """
                                .formatted(line);
        return run(shell, program).lines().toList();
    }

    private String run(String shell, String program) throws Exception {
        ExternalTools.require(shell);
        var script = new StringWriter();
        var commandLine = Launcher.commandLine();
        commandLine.setOut(new PrintWriter(script));
        assertThat(commandLine.execute("completion", shell)).isZero();
        Files.writeString(directory.resolve("script"), script.toString());
        var builder = new ProcessBuilder(shell, "-c", program).directory(directory.toFile());
        builder.environment().put("HOME", directory.toString());
        builder.environment().put("TERM", "dumb");
        Process process = builder.redirectErrorStream(true).start();
        String output =
                new String(
                        process.getInputStream().readAllBytes(),
                        java.nio.charset.StandardCharsets.UTF_8);
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return output;
    }
}
