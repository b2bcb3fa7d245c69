package hearsay.sentinel.host;

import hearsay.node.config.Settings;
import hearsay.sentinel.config.SentinelConfRewriter;
import hearsay.sentinel.hello.Hello;
import hearsay.sentinel.member.Sentinel;
import hearsay.sentinel.member.SentinelEvent;
import hearsay.sentinel.member.SentinelMachine;
import hearsay.sentinel.member.SentinelSettings;
import hearsay.sentinel.model.Periods;
import hearsay.sentinel.rules.SentinelRules;
import java.util.SplittableRandom;

/// Runs the code of an election on a throwaway Sentinel that has no network and no file.
///
/// Sentinels notice a failure within about 100 ms of each other. Each stands for election unless a
/// request for its vote arrives first, and a candidate sends its requests only after it has saved
/// its own vote. With cold code on a busy machine that takes long enough for all to stand. The vote
/// is then split, and the next attempt comes after twice the failover-timeout.
public final class ElectionWarmup {
    /// Enough for the JIT to compile what a rewrite of sentinel.conf does for each directive.
    private static final int REWRITES = 60;

    private static final long START_MILLIS = 1_000_000_000_000L;
    private static final int SECONDS = 35;

    private ElectionWarmup() {}

    /// @return the last text of sentinel.conf, for tests
    public static String run(Settings settings, SentinelMachine machine) {
        long now = START_MILLIS;
        var sentinel =
                new Sentinel(
                        SentinelSettings.DEFAULT,
                        Periods.DEFAULT,
                        machine,
                        new SplittableRandom(1),
                        SentinelRules.REDIS,
                        now);
        sentinel.start(now);
        sentinel.monitor("warmup", "127.0.0.1", "1", "1", now);
        sentinel.publish(
                Hello.CHANNEL, "127.0.0.1,2," + "a".repeat(40) + ",0,warmup,127.0.0.1,1,0", now);
        // Nothing answers, so after 30 s the master is down and the Sentinel asks for votes.
        for (int second = 0; second < SECONDS; second++)
            sentinel.onEvent(new SentinelEvent.Tick(), now += 1000);
        sentinel.isMasterDownByAddr("127.0.0.1", 1, 1, "*", now);
        String text = "";
        for (int i = 0; i < REWRITES; i++)
            text = SentinelConfRewriter.of(text, settings, sentinel.settings());
        return text;
    }
}
