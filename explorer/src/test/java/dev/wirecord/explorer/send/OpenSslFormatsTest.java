package dev.wirecord.explorer.send;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests cipher lists and encrypted keys against output recorded from OpenSSL 3. */
class OpenSslFormatsTest {

    private static final String[] SUITES = {
        "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
        "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
        "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256",
        "TLS_RSA_WITH_AES_128_GCM_SHA256",
        "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA"
    };

    private static final String THROWAWAY_KEY = "MC4CAQAwBQYDK2VwBCIEINl1oEGFS7LRfYIIhL+EnyaWuoBf303rU6y3g6mjvspp";

    /** The digits are the indexes of the suites that {@code openssl ciphers -stdname} lists. */
    @ParameterizedTest
    @CsvSource({
        "DEFAULT@SECLEVEL=1, 01234",
        "HIGH:MEDIUM:!RC4, 01234",
        "HIGH:!kRSA:!SHA1, 012",
        "ECDHE+AESGCM:ECDHE+CHACHA20, 01",
        "ALL:!SHA256:!SHA384, 0134",
        "ALL:-AES128:kRSA, 013",
        "ALL:!AES128:kRSA, 01",
        "aRSA:+ECDSA, 0234",
        "TLSv1.2:!ECDSA, 023",
        "AES128-GCM-SHA256:!aNULL:@STRENGTH, 3"
    })
    void cipherListsSelectTheSameSuites(String list, String indexes) {
        assertEquals(
                indexes.chars().mapToObj(digit -> SUITES[digit - '0']).collect(Collectors.toSet()),
                Set.of(OpenSslCiphers.select(list, SUITES).orElseThrow()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEFAULT@SECLEVEL=2", "HIGH:!SSLv3", "SUITEB128:HIGH", "HIGH:!ALL", "!"})
    void unsupportedOrEmptyCipherListsAreRejected(String list) {
        assertTrue(OpenSslCiphers.select(list, SUITES).isEmpty());
    }

    /** From {@code openssl pkcs8 -topk8 -v2} with des3, aes128 and SHA-1, aes192 and SHA-512, and aes256. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "MIGKME4GCSqGSIb3DQEFDTBBMCkGCSqGSIb3DQEFDDAcBAhydsjQCzOtMwICCAAwDAYIKoZIhvcNAgkFADAUBggqhkiG9w0DBwQIVYy8t1O3nsAEOFG4yZ5IeWV50jH54xcN2kQRT0LLhSbSAtR7++FB75waDCLGXbPIZF5GCJSITGkfpBUYHs7W7P/H",
                "MIGNMEkGCSqGSIb3DQEFDTA8MBsGCSqGSIb3DQEFDDAOBAgSK6EqNEDENQICCAAwHQYJYIZIAWUDBAECBBDnagw+qWDoTut4BV9JPK0gBEDP9Eqq5hxZjw9kQGekZoCS9+OCMYRk9LJtkKZdh8BImnSlsn5fEoycSBA95obcYEEGjTLYwnhMNZRJmtXKhpAw",
                "MIGbMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAhGO6TLn4PCYgICCAAwDAYIKoZIhvcNAgsFADAdBglghkgBZQMEARYEEGDXgGXjjCaXat84kEuVZ7oEQFA24PIyXDyz5F5x4zfcfK18CNZ9B8xtFrggw+/PLsVo/wjS0RAjIIZz/FADmoWABA0UwlVZiCt9G00v2yq16BQ=",
                "MIGbMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAj0wBKaWLdWyQICCAAwDAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEEClomtTNgoZF+2U54CW+p9sEQNhiWavlmBAe/zi/zLziEd/9vuzivZuyq/eMu0imRgCVp7klPWxUiYday4NXKyRuo54iY83UwoqV38hGNx6keLc="
            })
    void pbes2KeysAreDecrypted(String base64) throws Exception {
        byte[] key = Base64.getDecoder().decode(base64);
        char[] password = "cl\u00e9".toCharArray();

        assertArrayEquals(Base64.getDecoder().decode(THROWAWAY_KEY), EncryptedPkcs8Key.decrypt(key, password));
        assertThrows(GeneralSecurityException.class, () -> EncryptedPkcs8Key.decrypt(key, "other".toCharArray()));
        for (int length = 0; length < key.length; length++) {
            byte[] truncated = Arrays.copyOf(key, length);
            assertThrows(IOException.class, () -> EncryptedPkcs8Key.decrypt(truncated, password));
        }
    }
}
