package hearsay.node.storage;

import static hearsay.node.storage.DamagedFilesTest.BASE_FILE;
import static hearsay.node.storage.DamagedFilesTest.COMMANDS;
import static hearsay.node.storage.DamagedFilesTest.INCR_FILE;
import static hearsay.node.storage.DamagedFilesTest.MANIFEST;
import static hearsay.node.storage.DamagedFilesTest.digest;
import static hearsay.node.storage.DamagedFilesTest.failedToLoad;
import static hearsay.node.storage.DamagedFilesTest.node;
import static hearsay.node.storage.DamagedFilesTest.startWithDamage;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.RealRedis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cases of [DamagedFilesTest] that need a real server.
class DamagedFilesIT {

    private static final String REJECTED = "refused";

    private final DamagedFilesTest fixture = new DamagedFilesTest();

    @Test
    void load_result_of_corrupted_files_matches_redis(@TempDir Path directory) throws IOException {
        RealRedis.programOrSkip();
        var files = fixture.createFiles(COMMANDS.size());
        var mismatches = new ArrayList<String>();
        for (var name : List.of(INCR_FILE, BASE_FILE, MANIFEST)) {
            var content = files.getOrDefault(name, new byte[0]);
            int step = Math.max(1, content.length / 12);
            for (int i = step / 2; i < content.length; i += step) {
                var corrupted = content.clone();
                corrupted[i] ^= 0x01;
                var truncated = Arrays.copyOf(content, i);
                mismatches.addAll(compareLoad(directory, files, name, corrupted, "byte " + i));
                mismatches.addAll(compareLoad(directory, files, name, truncated, "cut at " + i));
            }
        }
        assertThat(mismatches).isEmpty();
    }

    private List<String> compareLoad(
            Path directory,
            Map<String, byte[]> files,
            String damagedName,
            byte[] content,
            String damage)
            throws IOException {
        var node = startWithDamage(files, damagedName, content);
        var actual = failedToLoad(node) ? REJECTED : digest(node);
        var aofDir = Files.createDirectories(directory.resolve("appendonlydir"));
        for (var file : files.entrySet()) {
            boolean isDamaged = file.getKey().equals(damagedName);
            Files.write(aofDir.resolve(file.getKey()), isDamaged ? content : file.getValue());
        }
        var expected = loadInRedis(directory);
        if (actual.equals(expected)) return List.of();
        // One server may reject a damaged line ending that the other ignores. The latter must then
        // have all the data.
        var loadedDigest = actual.equals(REJECTED) ? expected : actual;
        boolean isRejectedByOne = actual.equals(REJECTED) || expected.equals(REJECTED);
        if (isRejectedByOne && loadedDigest.equals(fixture.digestAt(Integer.MAX_VALUE)))
            return List.of();
        return List.of(
                "%s of %s: %s, redis-server %s".formatted(damage, damagedName, actual, expected));
    }

    private static String loadInRedis(Path directory) {
        try (var redis =
                RealRedis.startOrSkip(
                        "--appendonly",
                        "yes",
                        "--enable-debug-command",
                        "yes",
                        "--dir",
                        directory.toString())) {
            // redis-server answers DEBUG while it is still loading, so wait for PING.
            while (!"PONG".equals(redis.call("PING"))) Thread.onSpinWait();
            return String.valueOf(redis.call("DEBUG", "DIGEST"));
        } catch (IllegalStateException | UncheckedIOException _) {
            return REJECTED;
        }
    }
}
