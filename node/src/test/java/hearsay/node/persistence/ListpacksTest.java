package hearsay.node.persistence;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.encoding.Listpack;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListpacksTest {

    @Test
    void adopts_valid_listpack_without_copying() {
        var bytes = pack("a", "1", "", "-70000", "x".repeat(5000)).toBytes();
        var parsed = Listpacks.of(bytes);
        assertThat(elementTexts(parsed)).containsExactly("a", "1", "", "-70000", "x".repeat(5000));
        assertThat(parsed.array()).isSameAs(bytes);
    }

    @Test
    void mutated_listpack_is_rejected_or_searchable() {
        var bytes = pack("abc", "7", "1000", "x".repeat(70), "-1", "70000", "y").toBytes();
        for (int offset = 0; offset < bytes.length; offset++) {
            for (int value = 0; value < 256; value++) {
                var corrupt = bytes.clone();
                corrupt[offset] = (byte) value;
                Listpack parsed;
                try {
                    parsed = Listpacks.of(corrupt);
                } catch (InvalidValueException _) {
                    assertThat(value).isNotEqualTo(bytes[offset] & 0xff);
                    continue;
                }
                for (var text : elementTexts(parsed)) {
                    var target = text.getBytes(ISO_8859_1);
                    assertThat(parsed.find(parsed.first(), target, 0, target.length, 0))
                            .as(text)
                            .isPositive();
                }
            }
        }
    }

    @Test
    void canonicalizes_numeric_strings_to_integers() {
        // 6-byte header + "12" as a two-byte string + a small integer encoded in two bytes + end
        // marker
        var parsed =
                Listpacks.of(HexFormat.of().parseHex("0e0000000200" + "82313203" + "c00502ff"));
        assertThat(elementTexts(parsed)).containsExactly("12", "5");
        assertThat(parsed.isNumber(parsed.first())).isTrue();
        assertThat(parsed.isCanonical()).isTrue();
        assertThat(parsed.toBytes()).isEqualTo(pack("12", "5").toBytes());
    }

    @Test
    void distinct_check_accepts_long_element_before_short_last_one() {
        Listpacks.checkDistinct(pack("x".repeat(63), "a"), 1);
        Listpacks.checkDistinct(pack("0", "a", "mynewtext", "0"), 2);
    }

    @Test
    void distinct_check_rejects_duplicates() {
        Listpacks.checkDistinct(pack("a", "b", "1", "-1", ""), 1);
        assertDuplicateRejected(pack("a", "b", "a"), 1);
        assertDuplicateRejected(pack("1", "b", "1"), 1);
        assertDuplicateRejected(pack("", "b", ""), 1);
        Listpacks.checkDistinct(pack("a", "v", "b", "v", "v", "a"), 2);
        assertDuplicateRejected(pack("a", "1", "b", "2", "a", "3"), 2);
        assertThatThrownBy(() -> Listpacks.checkDistinct(pack("a", "1", "b"), 2))
                .isInstanceOf(InvalidValueException.class);
        Listpacks.checkDistinct(new Listpack(), 2);
    }

    @Test
    void distinct_check_finds_duplicate_in_large_listpack() {
        var largePack = new Listpack();
        for (int i = 0; i < 5000; i++) largePack.append(("e" + i).getBytes(ISO_8859_1));
        Listpacks.checkDistinct(largePack, 1);
        largePack.append("e2500".getBytes(ISO_8859_1));
        assertDuplicateRejected(largePack, 1);
    }

    private static void assertDuplicateRejected(Listpack pack, int step) {
        assertThatThrownBy(() -> Listpacks.checkDistinct(pack, step))
                .isInstanceOf(InvalidValueException.class)
                .hasMessage("Listpack integrity check failed: duplicate element");
    }

    private static Listpack pack(String... elements) {
        var pack = new Listpack();
        for (var element : elements) pack.append(element.getBytes(ISO_8859_1));
        return pack;
    }

    private static List<String> elementTexts(Listpack pack) {
        var elementTexts = new ArrayList<String>();
        for (int offset = pack.first(); offset >= 0; offset = pack.next(offset)) {
            elementTexts.add(new String(pack.text(offset), ISO_8859_1));
        }
        return elementTexts;
    }
}
