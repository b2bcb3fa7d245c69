package hearsay.simulations.claims.measure;

/// Measures the time for a score update and a rank lookup in a leaderboard, and in one with ten
/// times as many players.
final class LeaderboardMeasurement implements Measurement {

    private static final int PIPELINE_DEPTH = 200;
    private static final int ROUNDS = 3;
    private static final int OPERATION_COUNT = 50_000;

    private final int playerCount;

    LeaderboardMeasurement(int scalePercent) {
        playerCount = 1_000 * scalePercent;
    }

    @Override
    public String title() {
        return "microseconds for a rank and a new score, by number of players";
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        try (var pipeline = new CommandPipeline(node.port(), PIPELINE_DEPTH)) {
            double smallBoardMicros = microsPerOperation(pipeline, playerCount);
            double largeBoardMicros = microsPerOperation(pipeline, 10 * playerCount);
            readings.add("µs with few players", smallBoardMicros);
            readings.add("µs with ten times as many", largeBoardMicros);
            readings.add("times as long", largeBoardMicros / smallBoardMicros);
        }
    }

    private static double microsPerOperation(CommandPipeline pipeline, int size) {
        for (int i = 0; i < size; i++) setScore(pipeline, i, i);
        runRound(pipeline, size); // warm-up
        // Take the minimum, because other activity on the machine only adds time.
        double fastestMillis = Double.POSITIVE_INFINITY;
        for (int i = 0; i < ROUNDS; i++)
            fastestMillis =
                    Math.min(fastestMillis, Stopwatch.timeMillis(() -> runRound(pipeline, size)));
        return 1000 * fastestMillis / OPERATION_COUNT;
    }

    private static void runRound(CommandPipeline pipeline, int size) {
        for (int i = 0; i < OPERATION_COUNT; i++) {
            int player = ShuffledScores.score(i) % size;
            setScore(pipeline, player, i);
            pipeline.send("ZREVRANK", "board", "player:" + player);
        }
        pipeline.drain();
    }

    private static void setScore(CommandPipeline pipeline, int player, int i) {
        pipeline.send(
                "ZADD", "board", Integer.toString(ShuffledScores.score(i)), "player:" + player);
    }
}
