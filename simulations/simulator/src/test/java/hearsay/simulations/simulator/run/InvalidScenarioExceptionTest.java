package hearsay.simulations.simulator.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.load.pattern.Demonstrations;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("An invalid scenario is rejected with the file, the line and what was expected")
class InvalidScenarioExceptionTest {

    @Test
    void rejects_unknown_keyword() {
        assertRejected(
                """
                about = "x"
                world {
                  mastres = 3
                }
                """,
                "bad.conf: 3: unknown word 'mastres'; expected 'masters', or one of age, capacity, clocks, data, disk, dns,"
                        + " first-port, heartbeats, kubernetes, like, machines, managed, masters, memory, nat, network, node-timeout, nodes, notes, oom-kills, origins, places, redis-conf,"
                        + " replicas, rules, sentinels, standalone, version, zones");
    }

    @Test
    void rejects_unknown_or_cluster_incompatible_version() {
        assertRejected(
                "about = \"x\"\nworld { version = valkey-9 }\n",
                "bad.conf: 2: version: unknown version 'valkey-9'; expected 'valkey-9.0', or one of"
                        + " redis-7.2, redis-7.4, redis-8.4, valkey-8.0, valkey-8.1, valkey-9.0,"
                        + " valkey-9.1, redis-7.2.6, redis-7.2.11, redis-7.4.7, redis-8.4.0, valkey-8.0.1, valkey-8.0.9,"
                        + " valkey-8.1.7, valkey-9.0.3, valkey-9.1.0");
    }

    @Test
    void reports_all_errors_together() {
        assertRejected(
                """
                about = "x"
                world { node-timeout = 2 parsecs }
                faults = [
                  { at = 5s, pasue = any master }
                  { at = 5s, crash = any master, for = 5 }
                  { crash = any master }
                ]
                wordlaods = []
                """,
                """
                bad.conf: 2: node-timeout: '2 parsecs' is not a duration; expected a number with one of the units ns, us, ms, s, m, h, d, as in 500ms
                bad.conf: 4: unknown word 'pasue'; expected 'pause', or one of %s
                bad.conf: 5: for: '5' is not a duration; expected a number with one of the units ns, us, ms, s, m, h, d, as in 500ms
                bad.conf: 6: a fault without a time; expected at, every, between or on
                bad.conf: 8: unknown word 'wordlaods'; expected 'workloads', or one of about, accept, claim, command-log, confidence, each, ends-when-healthy, exhibit, faults, fix, format, invariants, lasts, limits, parameters, seed, settles, steps, strict, workloads, world\
                """
                        .formatted(
                                "after, at, bandwidth, between, bridge, busy, clock-drift, clock-jump,"
                                        + " crash, cut-reply, deaf, delay, delay-command, delay-reply, delete-pod, drain, drop, drop-reply,"
                                        + " duplication, error-reply, every, failed-lookup, failed-sync, failover,"
                                        + " for, from, full-disk, halves, heal, hold, isolate,"
                                        + " lose-file, loss, mean, move-slots, mute, nth, on, optional, pause, pause-worker, power-cut,"
                                        + " random, refuse-connections, release, reordering, reset-connection, reset-links, reshard, restart,"
                                        + " ring, rolling-restart, rolling-update, send, silence, slow-disk, slow-lookup, slow-reply, stop, times, unreadable-file, until, weight"));
    }

    @Test
    void rejects_impossible_topology() {
        assertRejected(
                """
                about = "x"
                world { masters = 0 }
                """,
                "bad.conf: 2: a cluster has at least one master");
        assertRejected(
                """
                about = "x"
                world { masters = 20000, first-port = 60000 }
                """,
                "bad.conf: 2: there are only 16384 slots: too many masters");
        assertRejected(
                """
                about = "x"
                world { first-port = 55531 }
                """,
                "bad.conf: 2: ports run from 1 to 55535, and that of the bus is 10000 higher: 6"
                        + " nodes from port 55531 do not fit");
    }

    @Test
    void rejects_fault_without_matching_target() {
        assertFaultRejected(
                "{ at = 1s, crash = 7006 }",
                "crash: '7006' has no target: the nodes are 7000 to 7005");
        assertFaultRejected(
                "{ at = 1s, crash = any 4 masters }",
                "crash: 'any 4 masters' has no target: there are only 3 of them");
        assertFaultRejected(
                "{ at = 1s, restart = it }",
                "restart: 'it' has no target: no earlier fault or event defines it");
        assertRejected(
                """
                about = "x"
                world { masters = 2, replicas = 0 }
                faults = [
                  { at = 1s, pause = best replica of slot 0, for = 1s }
                  { at = 1s, isolate = minority of the masters }
                ]
                """,
                """
                bad.conf: 4: pause: 'best replica of slot 0' has no target: the masters have no replicas
                bad.conf: 5: isolate: 'minority of the masters' has no target: any one of 2 masters is needed for a majority\
                """);
    }

    @Test
    void rejects_unknown_or_invalid_machines_and_zones() {
        assertFaultRejected(
                "{ at = 1s, crash = zone 1 }",
                "crash: 'zone 1' has no target: the world has no zones; expected for instance world { zones = 3 }");
        assertFaultRejected(
                "{ at = 1s, crash = any 7 machines }",
                "crash: 'any 7 machines' has no target: there are only 6 of them");
        assertRejected(
                """
                about = "x"
                world { machines = 3, zones = a b }
                faults = [
                  { at = 1s, isolate = zone c }
                  { at = 1s, power-cut = machine 4 }
                  { at = 1s, power-cut = machine of 7009 }
                ]
                """,
                """
                bad.conf: 4: isolate: 'zone c' has no target: the zones are a, b
                bad.conf: 5: power-cut: 'machine 4' has no target: the machines are 1, 2, 3
                bad.conf: 6: power-cut: 'machine of 7009' has no target: the nodes are 7000 to 7005\
                """);
        assertRejected(
                """
                about = "x"
                world { machines = 2, zones = 3 }
                """,
                "bad.conf: 2: 3 zones need 3 machines at least, not 2");
        assertRejected(
                """
                about = "x"
                world { network { between-zones = 2ms } }
                """,
                "bad.conf: 2: a latency between zones needs two zones, as in zones = 2");
        assertRejected(
                """
                about = "x"
                world { zones = "a, b" }
                """,
                "bad.conf: 2: zones: 'a,' is not a zone; expected a number of zones, or their names separated by spaces");
    }

    @Test
    void rejects_invalid_node_overrides() {
        assertNodeRejected(
                "7007 { replica-of = 7000 }",
                "'7007' is not a node; expected a port from 7000 to 7006, where the last adds a node");
        assertNodeRejected(
                "7006 { replica-of = 7009 }",
                "7006 cannot be a replica of 7009; expected another node from 7000 to 7006");
        assertNodeRejected(
                "7000 { slots = 0-99 }, 7001 { slots = 99-200 }",
                "slot 99 of 7001 is also assigned to another node");
        assertNodeRejected("7003 { zone = d }", "there is no zone 'd'; the zones are a, b, c");
        assertNodeRejected(
                "7003 { machine = 1, zone = b }", "machine 1 cannot be in zone a and in zone b");
        assertNodeRejected(
                "7003 { slot = 7 }",
                "unknown word 'slot'; expected 'slots', or one of capacity, machine, memory, redis-conf, replica-of, server, slots, version, zone");
        assertNodeRejected(
                "7003 { redis-conf { port = 1 } }",
                "'port' is set by the simulator itself, for each node");
    }

    private static void assertNodeRejected(String nodes, String expectedMessage) {
        assertRejected(
                "about = x\nworld { zones = a b c, nodes { " + nodes + " } }",
                "bad.conf: 2: " + expectedMessage);
    }

    @Test
    void rejects_invalid_faults() {
        assertFaultRejected(
                "{ at = 1s }",
                "a fault without a type; expected one of crash, power-cut, stop, restart, rolling-restart, pause, pause-worker,"
                        + " clock-jump, clock-drift, isolate, halves, ring, bridge, mute, deaf, delay,"
                        + " loss, duplication, reordering, bandwidth, drop, reset-links, hold, release,"
                        + " reset-connection, error-reply, delay-command, silence, drop-reply, cut-reply,"
                        + " delay-reply, slow-reply, refuse-connections,"
                        + " slow-disk, full-disk, failed-sync, unreadable-file, lose-file, heal, failover, reshard, move-slots, send, busy, slow-lookup, failed-lookup, delete-pod, rolling-update, drain, random");
        assertFaultRejected(
                "{ at = 1s, crash = all, pause = all }",
                "a fault must have one type, but has crash and pause");
        assertFaultRejected(
                "{ at = 1s, every = 1s, crash = all }",
                "a fault must have one time, but has at and every");
        assertFaultRejected(
                "{ at = 2m, crash = all }",
                "at: 120s is after the end of the scenario; expected at most 60s");
        assertFaultRejected(
                "{ at = 1s, reset-links = all, for = 1s }",
                "this fault cannot be reverted, so it has no duration; remove 'for'");
        assertFaultRejected(
                "{ at = 1s, isolate = all }",
                "cannot isolate all nodes; leave at least one on the other side");
        assertFaultRejected(
                "{ at = 1s, crash = 7000 to 7001 }",
                "only network faults apply to links; remove 'to' or 'from' from the target");
        assertFaultRejected(
                "{ at = 1s, restart = 7000, disk = lost, signal = term }",
                "disk = lost cannot be combined with signal = term; expected signal = kill");
        assertFaultRejected(
                "{ at = 1s, rolling-restart = all, order = random }",
                "order: unknown word 'random'; expected one of replicas-first, masters-first, by-port");
        assertFaultRejected(
                "{ at = 1s, move-slots = 7001, slots = 0, method = auto, hold-in = any, hold-for = 1s }",
                "hold-in needs method = atomic");
        assertFaultRejected(
                "{ at = 1s, rolling-restart = all, version = valkey-9 }",
                "version: unknown version 'valkey-9'; expected 'valkey-9.0', or one of redis-7.2, redis-7.4,"
                        + " redis-8.4, valkey-8.0, valkey-8.1, valkey-9.0,"
                        + " valkey-9.1, redis-7.2.6, redis-7.2.11, redis-7.4.7, redis-8.4.0, valkey-8.0.1, valkey-8.0.9,"
                        + " valkey-8.1.7, valkey-9.0.3, valkey-9.1.0");
        assertFaultRejected("{ at = 1s, clock-jump = all }", "'by' is missing");
        assertFaultRejected(
                "{ at = 1s, loss = all, probability = 120% }",
                "probability: '120%' is not a fraction; expected a number from 0 to 1, or from 0% to"
                        + " 100%");
        assertFaultRejected(
                "{ at = 1s, drop = all, type = ballot }",
                "type: unknown message type 'ballot'; expected one of ping, pong, meet, fail, publish, auth-req, auth-ack, update, mfstart, module, publishshard");
        assertFaultRejected(
                "{ on = vots, pause = it, for = 1s }",
                "unknown event 'vots'; expected 'votes', or one of "
                        + String.join(", ", new java.util.TreeSet<>(EventNames.triggers())));
    }

    @Test
    void rejects_invalid_workloads() {
        assertRejected(
                """
                about = "x"
                workloads = [
                  { kind = countres }
                  { kind = sets, distribution = zapf 1 }
                  { kind = sets, wait { replicas = 2 } }
                  { kind = sets, until = 90s }
                  { kind = sets, clients = 0 }
                  { clients = many }
                ]
                """,
                """
                bad.conf: 3: kind: unknown word 'countres'; expected 'counters', or one of counters, registers, lists, sets, transfers, scripts, pubsub, streams, %s, class
                bad.conf: 4: distribution: unknown distribution 'zapf 1'; expected uniform, zipf 1.1 or hot 90%%
                bad.conf: 5: WAIT needs 2 replicas, but each master has 1; expected at most that many
                bad.conf: 6: until 90s is after the end of the scenario; expected at most 60s
                bad.conf: 7: a workload needs at least one client
                bad.conf: 8: 'kind' is missing
                bad.conf: 8: clients: 'many' is not a number\
                """
                        .formatted(String.join(", ", Demonstrations.BY_KIND.keySet())));
    }

    @Test
    void rejects_invalid_redis_directives() {
        assertRejected(
                """
                about = "x"
                world { redis-conf {
                  appendonyl = yes
                  appendfsync = sometimes
                  port = 1
                } }
                """,
                """
                bad.conf: 3: unknown directive 'appendonyl'; expected 'appendonly', or another of Redis 7.2's redis.conf
                bad.conf: 4: appendfsync: argument(s) must be one of the following: everysec, always, no
                bad.conf: 5: 'port' is set by the simulator itself, for each node\
                """);
    }

    @Test
    void rejects_unknown_invariant() {
        assertRejected(
                """
                about = "x"
                invariants {
                  linearisable = off
                  sums-stay = perhaps
                }
                """,
                "bad.conf: 3: unknown word 'linearisable'; expected 'linearizable', or one of "
                        + String.join(", ", new java.util.TreeSet<>(Invariants.names()))
                        + "\n"
                        + "bad.conf: 4: sums-stay: 'perhaps' is neither yes nor no; expected yes,"
                        + " no, on or off");
    }

    @Test
    void reports_unclosed_brace() {
        assertRejected(
                """
                about = "x"
                world { masters = 3
                """,
                "bad.conf: 2: '{' is not closed; expected '}'");
    }

    @Test
    void rejects_unknown_parameter() {
        assertRejected(
                """
                about = "x"
                parameters { timeout = 2s }
                world {
                  node-timeout = ${timout}
                }
                """,
                "bad.conf: 4: unknown parameter 'timout'; expected 'timeout', or one of timeout");
    }

    @Test
    void attributes_invalid_parameter_to_set_option() {
        var scenario =
                """
                about = "x"
                parameters { timeout = 2s }
                world { node-timeout = ${timeout} }
                """;
        var settings = new TreeMap<String, String>();
        settings.put("tiemout", "5s");
        settings.put("timeout", "5");
        assertRejected(
                scenario,
                settings,
                """
                --set tiemout: unknown parameter 'tiemout'; expected 'timeout', or one of timeout
                --set timeout: node-timeout: '5' is not a duration; expected a number with one of the units ns, us, ms, s, m, h, d, as in 500ms\
                """);
    }

    @Test
    void rejects_undeclared_parameter() {
        assertRejected(
                """
                about = "x"
                world { node-timeout = ${timeout} }
                """,
                "bad.conf: 2: 'timeout' is not declared as a parameter; expected parameters { timeout = … }");
    }

    @Test
    void suggests_keyword_for_synonym() {
        assertFaultErrorStartsWith(
                "{ at = 1s, die = any master }", "unknown word 'die'; expected 'crash', or");
        assertFaultErrorStartsWith(
                "{ at = 1s, disconnect = any master }",
                "unknown word 'disconnect'; expected 'isolate'");
        assertFaultErrorStartsWith(
                "{ at = 1s, clockJump = all }", "unknown word 'clockJump'; expected 'clock-jump'");
    }

    @Test
    void rejects_list_defined_twice() {
        assertRejected(
                """
                about = "x"
                faults = [{ at = 2s, crash = 7000 }]
                faults = [{ at = 8s, pause = 7000, for = 1s }]
                """,
                "bad.conf: 3: 'faults' is defined twice, and that of line 2 would be ignored; expected a single list, as in faults = [{ … }, { … }]");
    }

    @Test
    void rejects_two_faults_without_proper_separation() {
        assertFaultRejected(
                "{ at = 2s, crash = 7000, at = 3s, pause = 7001 }",
                "'at' is defined twice, and the first would be ignored; expected it once, with separate braces for each further entry");
        assertFaultRejected(
                "{ at = 2s, crash = 7000 } { at = 3s, crash = 7001 }",
                "a comma is missing between '}' and '{'; expected }, {");
    }

    @Test
    void merges_repeated_object_sections() {
        var text =
                """
                about = "x"
                world
                {
                  masters = 5
                }
                world { replicas = 2 }
                """;

        Scenario scenario = ScenarioFile.read(text, "parts.conf", new TreeMap<>());

        assertEquals(5, scenario.world().masters());
        assertEquals(2, scenario.world().replicas());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    crash any master              | 'crash any master' has no equals sign; expected crash = any master
                    crash = 7000, 7001            | a list of targets must be in quotes; expected crash = "7000, 7001"
                    crash = all, for = 0,5s       | '0,5s' has a comma; expected 0.5s
                    crash = "all                  | the quote before 'all }]' is not closed; expected another "
                    crash = “all”                 | '“' is not a quotation mark here; expected "
                    crash = all, for = $down      | '$down' lacks its braces; expected ${down}, or quotes if no parameter is meant
                    crash = all, for = ${}        | '${' is not followed by a name and '}'; expected ${name}
                    crash = all for = 5s          | a comma is missing before 'for'; add one
                    crash = all, for              | 'for' has no value; expected for = …, or # before a comment
                    crash = all, for =            | 'for' has no value; expected for = …
                    crash = all };                | unexpected ';' after '}'; expected a comma, or nothing
                    """)
    void explains_common_syntax_errors(String fragment, String expected) {
        assertRejected(
                "about = \"x\"\nfaults = [{ at = 5s, " + fragment + " }]\n",
                "bad.conf: 2: " + expected);
    }

    @Test
    void rejects_input_ending_in_escape() {
        assertRejected(
                "about = \"x\\",
                "bad.conf: 1: the quote before 'x\\' is not closed; expected another \"");
    }

    static List<String> names() {
        return ScenarioCatalogue.names();
    }

    /// For any of these mistakes, the HOCON library's own message would be incomprehensible to
    /// users.
    @ParameterizedTest
    @MethodSource("names")
    void reports_missing_punctuation_with_line_number(String name) {
        String text = ScenarioCatalogue.readSource(name);
        for (int index = 0; index < text.length(); index++) {
            if ("{}[]\"$".indexOf(text.charAt(index)) < 0 || isInCommentOrString(text, index))
                continue;
            String mutated = text.substring(0, index) + text.substring(index + 1);
            var e =
                    assertThrows(
                            InvalidScenarioException.class,
                            () -> ScenarioFile.read(mutated, "bad.conf", new TreeMap<>()),
                            mutated);
            assertTrue(e.problems().getFirst().line() > 0, e.text());
        }
    }

    private static boolean isInCommentOrString(String text, int index) {
        String linePrefix = text.substring(text.lastIndexOf('\n', index) + 1, index);
        boolean isQuoted = linePrefix.chars().filter(ch -> ch == '"').count() % 2 == 1;
        return linePrefix.contains("#") || isQuoted && text.charAt(index) != '"';
    }

    private static void assertFaultErrorStartsWith(String fault, String expected) {
        String text = "about = \"x\"\nfaults = [\n" + fault + "]\n";
        var e =
                assertThrows(
                        InvalidScenarioException.class,
                        () -> ScenarioFile.read(text, "bad.conf", new TreeMap<>()));
        assertTrue(e.text().startsWith("bad.conf: 3: " + expected), e.text());
    }

    private static void assertFaultRejected(String fault, String expected) {
        assertRejected("about = \"x\"\nfaults = [\n" + fault + "]\n", "bad.conf: 3: " + expected);
    }

    private static void assertRejected(String text, String expected) {
        assertRejected(text, new TreeMap<>(), expected);
    }

    private static void assertRejected(
            String text, SortedMap<String, String> settings, String expected) {
        var e =
                assertThrows(
                        InvalidScenarioException.class,
                        () -> ScenarioFile.read(text, "bad.conf", settings));
        assertEquals(expected, e.text());
    }
}
