package hearsay.node.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/// Values for each directive of Redis 7.2, with which a server starts and a test can reach it.
public final class DirectiveSamples {

    /// The values that a directive's type does not suggest, or that must stay within what a test
    /// can wait for. The caller replaces the words in braces.
    private static final String LISTED =
            """
            port                        {port}
            bind                        127.0.0.1
            bind-source-addr            127.0.0.1
            dir                         {dir}
            unixsocket                  {dir}/s
            pidfile                     {dir}/pid
            logfile                     {dir}/log
            aclfile                     {dir}/empty
            include                     {dir}/empty
            socket-mark-id              0
            tcp-backlog                 16|511
            timeout                     0|300
            maxclients                  20|1000
            requirepass                 secret
            masterauth                  secret
            masteruser                  default
            user                        reader on nopass ~* +@read
            rename-command              FLUSHALL wipe
            client-output-buffer-limit  replica 0 0 0|normal 4mb 1mb 10|pubsub 1 1 1
            io-threads                  1|2
            databases                   4|64
            hz                          5|100
            enable-debug-command        yes|local
            shutdown-on-sigint          save|nosave|now force
            shutdown-on-sigterm         save|nosave|now force
            ignore-warnings             ARM64-COW-BUG
            replicaof                   127.0.0.1 {closed-port}
            replica-announce-ip         127.0.0.1
            repl-timeout                30|600
            repl-diskless-sync-delay    0|1
            min-replicas-to-write       1|2
            cluster-enabled             yes
            cluster-config-file         other.conf
            cluster-port                {spare-port}
            cluster-announce-ip         127.0.0.1
            cluster-announce-hostname   localhost
            cluster-announce-human-nodename  first
            maxmemory                   1|1gb
            maxmemory-clients           0|100mb
            activedefrag                no
            list-max-listpack-size      -5|-1|1|4
            locale-collate              C
            save                        1 1|3600 1 300 100
            rdb-key-save-delay          -10|1000
            key-load-delay              -10|100
            dbfilename                  other.rdb
            appendfilename              other.aof
            appenddirname               other
            notify-keyspace-events      KEA|Exn
            latency-tracking-info-percentiles  50|1 99.99
            tls-port                    {tls-port}
            tls-cert-file               {certificates}/node.crt
            tls-key-file                {certificates}/node.key
            tls-key-file-pass           unused
            tls-client-cert-file        {certificates}/client.crt
            tls-client-key-file         {certificates}/client.key
            tls-client-key-file-pass    unused
            tls-dh-params-file          ""
            tls-ca-cert-file            {certificates}/authority.crt
            tls-ca-cert-dir             {certificates}
            tls-protocols               TLSv1.2
            tls-ciphers                 DEFAULT
            tls-ciphersuites            TLS_AES_128_GCM_SHA256
            daemonize                   no
            supervised                  no
            syslog-enabled              no
            syslog-ident                other
            proc-title-template         other
            oom-score-adj               no
            oom-score-adj-values        100 200 900
            server_cpulist              0-1
            bio_cpulist                 0-1
            aof_rewrite_cpulist         0-1
            bgsave_cpulist              0-1
            watchdog-period             0|60000
            """;

    /// The values of each directive, as they are written in redis.conf.
    public static final Map<String, List<String>> BY_NAME = collect();

    private DirectiveSamples() {}

    private static Map<String, List<String>> collect() {
        var samples = new LinkedHashMap<String, List<String>>();
        for (var line : LISTED.lines().toList()) {
            var columns = line.split(" +", 2);
            samples.put(columns[0], List.of(columns[1].split("\\|")));
        }
        for (var directive : Directives.ALL) {
            if (!directive.name().startsWith("hearsay-"))
                samples.computeIfAbsent(directive.name(), _ -> fromType(directive));
        }
        return samples;
    }

    private static List<String> fromType(Directive<?> directive) {
        Object type = directive.type();
        return switch (type) {
            case DirectiveType.YesNo _ -> List.of("yes", "no");
            case Choice choice -> choice.names();
            case NumericType number -> numbers(number, (Long) directive.defaultValue());
            default -> throw new AssertionError("List some values for " + directive.name());
        };
    }

    private static List<String> numbers(NumericType type, long defaultValue) {
        long max = type.max() < 0 ? Long.MAX_VALUE : type.max();
        return LongStream.of(0, 1, 4, 100, 2 * defaultValue)
                .map(value -> Math.clamp(value, type.min(), max))
                .distinct()
                .mapToObj(Long::toString)
                .toList();
    }
}
