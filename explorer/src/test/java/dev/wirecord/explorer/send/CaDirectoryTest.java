package dev.wirecord.explorer.send;

import static org.junit.jupiter.api.Assertions.assertEquals;

import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected values are from {@code openssl x509 -subject_hash}. */
class CaDirectoryTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CN=broker                         | fe3b3fc7
            CN=Root   CA,O=Example,C=DE       | 8725506e
            CN=\u00c4rzte CA                  | c8735649
            CN=Zoo+OU=a                       | 374738e7
            """)
    void hashesASubjectAsOpenSslDoes(String subject, String hash) throws Exception {
        assertEquals(hash, CaDirectory.subjectHash(new X500Principal(subject)));
    }

    @Test
    void hashesASubjectWithLongDerLengths() throws Exception {
        assertEquals("fdbec217", CaDirectory.subjectHash(new X500Principal("L=" + "x".repeat(126))));
    }
}
