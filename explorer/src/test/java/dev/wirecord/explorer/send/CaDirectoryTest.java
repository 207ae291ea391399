package dev.wirecord.explorer.send;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected values are from OpenSSL 3.0: {@code x509 -subject_hash}, and {@code verify -CApath}. */
class CaDirectoryTest {

    /** Has the subject CN=one. */
    private static final String ONE = """
            -----BEGIN CERTIFICATE-----
            MIIBcjCCARmgAwIBAgIUP244GfuYuFcSJ0gMqhJDFziw3bIwCgYIKoZIzj0EAwIw
            DjEMMAoGA1UEAwwDb25lMCAXDTI3MDEwODE2MTIzOFoYDzIxMjYxMjE1MTYxMjM4
            WjAOMQwwCgYDVQQDDANvbmUwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAQqh4lP
            Wd7BbigacEh8e2fA9uDOx5/kacCBkkurilOMxudbk8+uWxBfrhjpkH3MzzMYwYjm
            1Qnxb6ztC3Ydn2kco1MwUTAdBgNVHQ4EFgQUrgC8I3dGX+yphsisu4ypUDPWUB8w
            HwYDVR0jBBgwFoAUrgC8I3dGX+yphsisu4ypUDPWUB8wDwYDVR0TAQH/BAUwAwEB
            /zAKBggqhkjOPQQDAgNHADBEAiBPEDQ1jlytM/NYYApyPcEGL4rHqqfbEO0QSp66
            GWpSvwIgTKWNDJ0Ur1zk8o0O3Bp7DqkCNEhXV4B8arnLjhgm9nk=
            -----END CERTIFICATE-----
            """;

    private static final String TWO = """
            -----BEGIN CERTIFICATE-----
            MIIBczCCARmgAwIBAgIULHQ0XDQNWrHUM8omUhG1ZpHk7ikwCgYIKoZIzj0EAwIw
            DjEMMAoGA1UEAwwDdHdvMCAXDTI3MDEwODE2MTIzOFoYDzIxMjYxMjE1MTYxMjM4
            WjAOMQwwCgYDVQQDDAN0d28wWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAQqh4lP
            Wd7BbigacEh8e2fA9uDOx5/kacCBkkurilOMxudbk8+uWxBfrhjpkH3MzzMYwYjm
            1Qnxb6ztC3Ydn2kco1MwUTAdBgNVHQ4EFgQUrgC8I3dGX+yphsisu4ypUDPWUB8w
            HwYDVR0jBBgwFoAUrgC8I3dGX+yphsisu4ypUDPWUB8wDwYDVR0TAQH/BAUwAwEB
            /zAKBggqhkjOPQQDAgNIADBFAiEAvgYL1KUiTrRqLts31FDjp82VCcJc3p0fhIyW
            6b+oCIICIAnGylIalCOBqaZPxfwNLE+1ZB5wDMlwJTYSeavhnFgo
            -----END CERTIFICATE-----
            """;

    private static final String HASH_OF_ONE = "1adcc9b3";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"0c, UTF-8", "14, ISO-8859-1", "1e, UTF-16BE"})
    void theHashIgnoresStringTypesSpacesAndTheCaseOfAscii(String tag, Charset charset) throws Exception {
        String organization = encoded(tag, "  \u00c4cme   GmbH ".getBytes(charset));
        String commonName = encoded("13", "ROOT  Ca".getBytes(StandardCharsets.US_ASCII));

        assertEquals("f982405b", CaDirectory.hash(new X500Principal("CN=" + commonName + ",O=" + organization)));
    }

    /** Returns the form of RFC 2253 that states a value's DER. */
    private static String encoded(String tag, byte[] content) {
        return "#" + tag + "%02x".formatted(content.length) + HexFormat.of().formatHex(content);
    }

    @Test
    void hashesLongNamesAndSeveralAttributesInOnePart() throws Exception {
        assertEquals(
                "c11a2f03", CaDirectory.hash(new X500Principal("EMAILADDRESS=Ops@Example.test,O=b+CN=Zz+OU=a,C=DE")));
        assertEquals(
                "a946cd31", CaDirectory.hash(new X500Principal("L=" + "X".repeat(128) + "+ST=" + "y".repeat(128))));
    }

    @Test
    void skipsACertificateWithAnotherHash() throws Exception {
        write(0, TWO);
        write(1, TWO + ONE);

        assertEquals(List.of("CN=one"), subjects());
    }

    @Test
    void stopsAtAMissingFile() throws Exception {
        write(0, TWO);
        write(2, ONE);

        assertEquals(List.of(), subjects());
    }

    @Test
    void stopsAtAFileWithoutACertificate() throws Exception {
        write(0, "removed");
        write(1, ONE);

        assertEquals(List.of(), subjects());
    }

    private void write(int index, String text) throws Exception {
        Files.writeString(directory.resolve(HASH_OF_ONE + "." + index), text);
    }

    private List<String> subjects() throws Exception {
        return CaDirectory.certificates(directory).stream()
                .map(certificate -> certificate.getSubjectX500Principal().getName())
                .toList();
    }
}
