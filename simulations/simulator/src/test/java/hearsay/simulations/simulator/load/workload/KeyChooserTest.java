package hearsay.simulations.simulator.load.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class KeyChooserTest {

    private static final int DRAW_COUNT = 100_000;

    @Test
    void uniform_chooses_keys_equally_often() {
        for (double share : measureFrequencies(new KeyDistribution.Uniform(), 4))
            assertThat(share).isCloseTo(0.25, within(0.01));
    }

    @Test
    void zipf_frequencies_follow_power_law() {
        var shares = measureFrequencies(new KeyDistribution.Zipf(1.5), 100);
        for (int n : new int[] {2, 3, 10})
            assertThat(shares[0] / shares[n - 1])
                    .isCloseTo(Math.pow(n, 1.5), within(0.15 * Math.pow(n, 1.5)));
        assertThat(shares[99]).isPositive();
    }

    @Test
    void hot_key_gets_its_fraction_plus_uniform_share() {
        var shares = measureFrequencies(new KeyDistribution.Hot(0.9), 10);
        assertThat(shares[0]).isCloseTo(0.91, within(0.01));
        for (int i = 1; i < 10; i++) assertThat(shares[i]).isCloseTo(0.01, within(0.003));
    }

    private static double[] measureFrequencies(KeyDistribution distribution, int keyCount) {
        var chooser = new KeyChooser(distribution, keyCount);
        var random = new SplittableRandom(1);
        var shares = new double[keyCount];
        for (int i = 0; i < DRAW_COUNT; i++) shares[chooser.next(random)] += 1.0 / DRAW_COUNT;
        return shares;
    }
}
