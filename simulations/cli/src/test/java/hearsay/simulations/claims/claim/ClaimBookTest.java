package hearsay.simulations.claims.claim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClaimBookTest {

    /// The figures are not compared, because some depend on the machine.
    @Test
    void book_has_the_current_text_and_verdict_of_every_claim() throws IOException {
        List<String> expected = new ArrayList<>();
        for (Claim claim : ClaimCatalogue.all()) {
            expected.add("### " + ClaimBook.escape(claim.question()));
            expected.addAll(List.of(Claim.PLACEHOLDER.split(ClaimBook.escape(claim.answer()), -1)));
            expected.add(ClaimBook.escape(claim.statement()));
            expected.add(ClaimBook.escape(claim.verdictText()) + ".**");
            expected.add("check claim " + claim.id());
        }
        expected.removeIf(String::isEmpty);

        String book = Files.readString(ClaimBook.PAGE);
        String advice = "regenerate it with the command in CONTRIBUTING.md, under Documentation";
        assertThat(book)
                .as(advice)
                .doesNotContain(ClaimOutcome.NOT_MEASURED, "Unexpected verdict", "Undecided");
        // AssertJ's containsSubsequence takes seconds for a text of this size.
        int end = 0;
        for (String text : expected) {
            int start = book.indexOf(text, end);
            assertThat(start).as("the book lacks '%s'; %s", text, advice).isNotNegative();
            end = start + text.length();
        }
    }
}
