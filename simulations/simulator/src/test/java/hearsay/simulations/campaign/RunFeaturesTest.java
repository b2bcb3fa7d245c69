package hearsay.simulations.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RunFeaturesTest {

    private static final String ID = "2291123de412d4844c98717e57a3aa578d02f9c1";

    @Test
    void an_offset_a_file_number_or_a_list_of_slots_is_no_new_kind_of_message() {
        assertThat(RunFeatures.kindOf("Full resync from master: %s:14".formatted(ID)))
                .isEqualTo(
                        RunFeatures.kindOf(
                                "Full resync from master: %s:9259".formatted("f".repeat(40))));
        assertThat(RunFeatures.kindOf("Removing appendonly.aof.1.base.rdb"))
                .isEqualTo(RunFeatures.kindOf("Removing appendonly.aof.22.base.rdb"));
        assertThat(RunFeatures.kindOf("takes slots 0-5 9 with config epoch 3"))
                .isEqualTo(RunFeatures.kindOf("takes slots 7 with config epoch 12"));
    }

    @Test
    void the_sign_of_a_sentinel_event_is_part_of_its_kind() {
        assertThat(RunFeatures.kindOf("+sdown master mymaster 10.0.0.1 7000"))
                .isNotEqualTo(RunFeatures.kindOf("-sdown master mymaster 10.0.0.1 7000"));
    }
}
