package hearsay.node.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CipherListTest {

    @Test
    void words_choose_move_and_exclude() {
        assertThat(CipherList.parse("ECDHE+AESGCM:!ECDSA:+AES256"))
                .containsExactly(
                        "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
                        "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");
        assertThat(CipherList.parse("DHE+AESGCM"))
                .containsExactly(
                        "TLS_DHE_RSA_WITH_AES_256_GCM_SHA384",
                        "TLS_DHE_RSA_WITH_AES_128_GCM_SHA256");
        assertThat(CipherList.parse("RC4:MD5")).isEmpty();
    }
}
