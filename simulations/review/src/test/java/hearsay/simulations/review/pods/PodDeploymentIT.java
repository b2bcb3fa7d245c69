package hearsay.simulations.review.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.simulations.launcher.program.LocalSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodDeploymentIT {

    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String CLUSTER =
            """
            apiVersion: v1
            kind: Service
            metadata: {name: front}
            spec: {selector: {app: store}, ports: [{port: 6379}]}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: store}
            spec:
              replicas: 2
              serviceName: store
              podManagementPolicy: Parallel
              template:
                metadata: {labels: {app: store}}
                spec:
                  initContainers:
                    - name: init
                      image: redis:7.2
                      command: [bash, -c, 'echo "dir /data" >>/conf/redis.conf; echo done >/dev/stdout']
                      volumeMounts: [{name: conf, mountPath: /conf}]
                  containers:
                    - name: server
                      image: redis:7.2-alpine
                      securityContext: {runAsUser: 999}
                      args: [/conf/redis.conf, --cluster-enabled, 'yes', --repl-diskless-sync-delay, '0', --requirepass, $(REDISCLI_AUTH), --masterauth, $(REDISCLI_AUTH)]
                      env: [{name: REDISCLI_AUTH, valueFrom: {secretKeyRef: {name: absent, key: password}}}]
                      readinessProbe: {exec: {command: [redis-cli, ping]}, periodSeconds: 1, timeoutSeconds: 5}
                      lifecycle: {preStop: {exec: {command: [sh, -c, 'echo "$HOSTNAME" >>/data/stops']}}}
                      volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /data}]
                  volumes: [{name: conf, emptyDir: {}}]
              volumeClaimTemplates: [{metadata: {name: data}}]
            """;

    static Path server() {
        return LocalSystem.findOnPath("redis-server").orElseThrow();
    }

    @Test
    void aRollingUpdateKeepsClaimsAndRenewsAddressesAndEmptyDirs() {
        try (var copy = PodDeployment.start(CLUSTER, server())) {
            assertTrue(
                    copy.formCluster(1, Duration.ofSeconds(20)),
                    () -> copy.differences() + copy.log("store-0"));
            assertTrue(copy.awaitReady(TIMEOUT));
            assertEquals("OK", copy.call("store-0", "SET", "key", "value").text());
            for (String host : List.of("front", "store-0.store.default.svc.cluster.local"))
                assertEquals(
                        "PONG\n",
                        copy.exec("store-1", "", TIMEOUT, "redis-cli", "-h", host, "ping")
                                .output());
            String address = copy.status("store-0").address();

            assertTrue(copy.rollingUpdate(TIMEOUT), () -> copy.events().toString());

            assertNotEquals(address, copy.status("store-0").address());
            assertEquals("1", copy.call("store-0", "DBSIZE").text());
            assertEquals(
                    "store-0\ndir /data\n",
                    copy.exec("store-0", "", TIMEOUT, "cat", "stops", "/conf/redis.conf").output());
            assertEquals(List.of(), copy.differences());
        }
    }
}
