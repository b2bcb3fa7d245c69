package hearsay.simulations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import hearsay.simulations.console.TerminalWriter;
import hearsay.simulations.console.web.LoopbackServer;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the promises of SECURITY.md about files from someone else.
@ComputeOnly
class SharedFilesIT {

    private static final String TEST =
            """
            about = test, seed = 1, world { masters = 1, replicas = 0 }
            steps = [{ send = 7000, command = PING, reply = PONG }]
            """;

    private static final String NOT_APPROVED =
            "replay allows only what you have named or run before";

    /// The error about a program that has been executed, and is no server.
    private static final String EXECUTED = "--version printed";

    private final Path directory;

    SharedFilesIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void replay_executes_only_a_program_that_the_user_has_run_with_this_path_and_content()
            throws IOException {
        Path program = Files.copy(ExternalTools.require("true"), directory.resolve("program"));
        String file = writeNaming(program);

        CliResult.run("check", "protocol", "--list", file).assertSuccess();
        assertThat(refusal("replay", file)).contains(NOT_APPROVED);
        assertThat(refusal("replay", "1", file)).contains(NOT_APPROVED);
        assertThat(refusal("sim", file))
                .containsSubsequence("runs the program " + program, EXECUTED);
        assertThat(refusal("check", "protocol", file))
                .containsSubsequence("runs the program", EXECUTED);
        assertThat(refusal("replay", file)).contains(EXECUTED);

        assertThat(refusal("replay", writeNaming(Files.copy(program, directory.resolve("copy")))))
                .contains(NOT_APPROVED);
        Files.writeString(program, "changed", StandardOpenOption.APPEND);
        assertThat(refusal("replay", writeNaming(program))).contains(NOT_APPROVED);
    }

    @Test
    void own_run_with_a_named_server_is_replayed() throws IOException {
        String out = directory.resolve("out").toString();
        CliResult.run("sim", writeNaming(ExternalTools.require("redis-server")), "--out", out)
                .assertSuccess();

        assertThat(CliResult.run("replay", out).assertSuccess()).contains("as recorded");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "world.redis-conf.loadmodule = missing.so",
                "world.redis-conf { \"include missing\" = \"\" }",
                "world.nodes.7000.redis-conf.aclfile = missing",
                "world.redis-conf.a-later-directive = \"/missing\"",
                "world.sentinels { count = 1, sentinel-conf = [\"notification-script missing\"] }",
                "world.sentinels { count = 1, sentinel-conf = [\"Client-Reconfig-Script missing\"] }",
                "faults = [{ at = 1s, send = 7000, command = \"SENTINEL SET m notification-script missing\" }]",
                "faults = [{ at = 1s, send = 7000, command = \"CONFIG SET hz 9 tls-cert-file missing\" }]",
                "workloads = [{ kind = conversation, with.commands = \"> CONFIG SET dir missing\" }]",
                "faults = [{ at = 1s, send = 7000, command = \"module 'load' missing.so\" }]",
                "faults = [{ at = 1s, send = 7000, command = \"CONFIG SET dir missing\" }]"
            })
    void replay_does_not_let_a_real_server_load_code_or_leave_its_directory(String line)
            throws IOException {
        assertThat(
                        refusal(
                                "replay",
                                write("a.conf", TEST + line).toString(),
                                "--server=" + ExternalTools.require("redis-server")))
                .contains(NOT_APPROVED);
    }

    @Test
    void replay_passes_a_password_with_a_slash_and_a_path_that_the_user_has_typed()
            throws IOException {
        String server = "--server=" + ExternalTools.require("redis-server");
        String file = write("a.conf", TEST).toString();
        String withPassword =
                write("b.conf", TEST + "world.redis-conf.masterauth = \"a/b\"").toString();

        CliResult.run("replay", withPassword, server).assertSuccess();
        CliResult.run("replay", file, server, "--set", "aclfile=" + write("users.acl", ""))
                .assertSuccess();
    }

    @Test
    void replay_reads_an_outside_file_that_the_user_has_typed() throws IOException {
        Path nodes =
                write(
                        "nodes.txt",
                        "1".repeat(40)
                                + " 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-16383");
        String plain = write("tests/a.conf", "about = test, lasts = 1s").toString();
        String fixed =
                write(
                                "tests/b.conf",
                                """
                                about = test, lasts = 1s, parameters.copy = inside.txt, world.like = ${copy}
                                fix { about = test, set.copy = "%s" }
                                """
                                        .formatted(nodes))
                        .toString();
        Files.copy(nodes, directory.resolve("tests/inside.txt"));

        CliResult.run("replay", "1", plain, "--set", "like=" + nodes).assertSuccess();
        assertThat(refusal("replay", "1", fixed, "--set", "lasts=2s"))
                .contains(NOT_APPROVED, "--set lasts=2s");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "about = test, parameters.p = 1, fix { about = \"a\\u001b[2Jb\", set.p = 2 }",
                "about = test, \"a\\u001b[2Jb\" = 1",
                "about = test, include \"a\\u001b[2Jb\"",
                "about = test, steps = [{ send = 7000, command = PING, reply = \"a\\u001b[2Jb\" }]"
            })
    void escape_character_does_not_reach_the_terminal(String text) throws IOException {
        String file = write("a.conf", "lasts = 1s\n" + text).toString();
        var bytes = new ByteArrayOutputStream();
        var out = new TerminalWriter(bytes);

        Launcher.commandLine().setOut(out).setErr(out).execute("sim", file, "--all");

        assertThat(bytes.toString(UTF_8)).contains("a\\u001b[2Jb").doesNotContain("\033");
    }

    @Test
    void replay_of_a_folder_reads_no_outside_file() throws IOException {
        Path outside = write("outside.conf", TEST);
        Path folder = directory.resolve("out");
        write("out/figures.json", "{\"seed\": 1, \"figures\": {}}");
        Files.createSymbolicLink(folder.resolve("link.conf"), outside);

        for (String line :
                new String[] {
                    "include \"../outside.conf\"",
                    "include file(\"%s\")".formatted(outside),
                    "include \"link\"",
                    "world.like = link.conf"
                }) {
            write("out/story.conf", "about = test\n" + line);
            assertThat(refusal("replay", folder.toString())).contains("outside its folder");
        }
        Files.delete(folder.resolve("story.conf"));
        Files.createSymbolicLink(folder.resolve("story.conf"), outside);
        assertThat(refusal("replay", folder.toString())).contains("outside its folder");
    }

    @Test
    void replay_of_a_file_reads_an_outside_file_once_sim_has() throws IOException {
        write("outside.conf", TEST);
        String file = write("tests/a.conf", "include \"../outside.conf\"").toString();

        assertThat(refusal("replay", "1", file)).contains(NOT_APPROVED);
        assertThat(CliResult.run("sim", file).assertSuccess()).contains("outside its folder");
        CliResult.run("replay", "1", file).assertSuccess();
    }

    @ParameterizedTest
    @ValueSource(strings = {"url(\"URL\")", "\"URL\"", "\"jar:URL!/a.conf\""})
    void no_reader_fetches_a_url(String target) throws IOException {
        var requestCount = new AtomicInteger();
        HttpServer server = LoopbackServer.bind(0);
        server.createContext(
                "/",
                exchange -> {
                    requestCount.incrementAndGet();
                    exchange.sendResponseHeaders(404, -1);
                    exchange.close();
                });
        server.start();
        try {
            write(
                    "inner.conf",
                    "include "
                            + target.replace(
                                    "URL",
                                    "http://127.0.0.1:" + server.getAddress().getPort() + "/a"));
            String file = write("R99.conf", "include \"inner.conf\"").toString();

            assertThat(refusal("sim", file)).contains("fetches no URL");
            assertThat(refusal("check", "claim", file)).contains("fetches no URL");
            assertThat(
                            refusal(
                                    "check",
                                    "clients",
                                    "--driver",
                                    file,
                                    "--out=" + directory.resolve("out")))
                    .contains("fetches no URL");
            assertThat(requestCount).hasValue(0);
        } finally {
            server.stop(0);
        }
    }

    private static String refusal(String... arguments) {
        var result = CliResult.run(arguments);
        assertThat(result.exitCode()).as(result.output()).isNotZero();
        return result.output();
    }

    private String writeNaming(Path program) throws IOException {
        return write("a.conf", TEST + "world.nodes.7000.server = \"%s\"".formatted(program))
                .toString();
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }
}
