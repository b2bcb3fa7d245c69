package hearsay.simulations.claims.claim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The claims report")
class ClaimsReportTest {

    @Test
    void skipped_claim_shows_what_to_install() throws Exception {
        Claim claim = ClaimCatalogue.find("P04");
        String page =
                ClaimsReport.of(List.of(claim), List.of(), Map.of("P04", "Install <it>."), "");
        assertThat(page).contains("Not tested: Install &lt;it>.").contains(claim.question());
    }
}
