package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Breach;
import hearsay.client.demonstration.CountsAll;
import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Entry;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.Leaderboard;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Demonstrates a leaderboard: players occasionally win a point and read the ranking.
public final class LeaderboardDemo implements Demonstration {

    private static final String WIN_LABEL = "wins a point";
    private static final String REACH_LABEL = "reaches";
    private static final String READ_LABEL = "is shown with points";
    private static final String TIE_LABEL = "are level";

    /// Start of the season, which precedes the start of the simulated clocks.
    private static final Instant SEASON_START = Instant.parse("2025-12-01T00:00:00Z");

    private final int playerCount;

    /// Settings: `players` is the number of players. Every worker scores points for all of them.
    public LeaderboardDemo(Settings settings) {
        playerCount = Math.toIntExact(settings.whole("players", 5));
        if (playerCount < 1) throw new IllegalArgumentException("players must be at least 1");
    }

    @Override
    public void work(Worker worker) {
        var board = new Leaderboard(worker.redis(), "game", SEASON_START);

        var player = "player " + worker.world().random().nextInt(playerCount);
        var winSpan = worker.begins(WIN_LABEL, player);
        var reachSpan = worker.begins(REACH_LABEL, player);
        long points = board.add(player, 1);
        reachSpan.end(points);
        winSpan.end();

        var readSpans = new LinkedHashMap<String, Worker.Span>();
        for (int i = 0; i < playerCount; i++)
            readSpans.put("player " + i, worker.begins(READ_LABEL, "player " + i));
        var top = board.top(playerCount);
        for (int i = 0; i < top.size(); i++) {
            var ranked = top.get(i);
            Optional.ofNullable(readSpans.remove(ranked.player()))
                    .ifPresent(span -> span.end(ranked.points()));
            if (i > 0 && top.get(i - 1).points() == ranked.points())
                worker.notes(
                        TIE_LABEL,
                        top.get(i - 1).player() + ", " + ranked.player(),
                        ranked.points());
        }
        for (var span : readSpans.values()) span.end(0);
    }

    @Override
    public List<Promise> promises() {
        return List.of(
                new CountsAll(
                                WIN_LABEL,
                                READ_LABEL,
                                0,
                                "Each point was counted exactly once.",
                                "The points on the board were wrong")
                        .unlessDisturbed(),
                new TiesGoToEarliest().unlessDisturbed());
    }

    /// Guarantees that ties go to the player who reached the score first.
    private record TiesGoToEarliest() implements Promise {

        private record Score(String player, long points) {}

        @Override
        public String says() {
            return "Of two players with equal scores, the first to reach the score ranked higher.";
        }

        @Override
        public List<Breach> breaches(List<Entry> entries) {
            Map<Score, Entry> entriesByScore = new HashMap<>(); // never iterated
            var breaches = new ArrayList<Breach>();
            for (var entry : entries) {
                if (entry.what().equals(REACH_LABEL))
                    entriesByScore.put(new Score(entry.of(), entry.number()), entry);
                if (!entry.what().equals(TIE_LABEL)) continue;
                var tiedPlayers = entry.of().split(", ");
                var first = entriesByScore.get(new Score(tiedPlayers[0], entry.number()));
                var second = entriesByScore.get(new Score(tiedPlayers[1], entry.number()));
                if (first == null || second == null) continue;
                // Redis has one-second resolution here.
                if (first.fromNanos() <= second.untilNanos() + 1_000_000_000) continue;
                breaches.add(
                        new Breach(
                                "Of two players with as many points, the second was ahead",
                                List.of(second, first),
                                entry.fromNanos(),
                                entry.fromNanos()));
            }
            return breaches;
        }
    }
}
