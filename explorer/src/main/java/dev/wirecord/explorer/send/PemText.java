package dev.wirecord.explorer.send;

import dev.wirecord.explorer.input.InputException;
import dev.wirecord.json.internal.FileText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads PEM certificates and keys (RFC 7468). */
final class PemText {

    static final String BEGIN = "-----BEGIN ";

    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----((?:[^-]++|-(?!----))*+)-----END \\1-----");

    /** The object identifiers of serverAuth and anyExtendedKeyUsage. */
    private static final List<String> SERVER_AUTH_OIDS = List.of("2b06010505070301", "551d2500");

    private static final int REJECTED_USES_TAG = 0xa0;

    private PemText() {}

    /** Reads a file that may be PEM. For a binary key store, the result has no {@link #BEGIN}. */
    static String read(Path file) throws IOException {
        String text = FileText.lenient(Files.readAllBytes(file));
        if (!text.contains(BEGIN) && text.replace("\0", "").contains(BEGIN)) {
            throw new InputException(
                    file + " has zero bytes, as in UTF-16 without a byte order mark. " + FileText.ADVICE);
        }
        return text;
    }

    /** Removes private keys from text that is read only for its certificates. */
    static String withoutKeys(String text) {
        return BLOCK.matcher(text).replaceAll(block -> block.group(1).endsWith("PRIVATE KEY") ? "" : "$0");
    }

    /**
     * Creates a key store in which every certificate is trusted, with an entry for the key and its chain if there is a key.
     *
     * @param source the file or config, for errors
     * @param password decrypts the key, and protects it in the store
     */
    static KeyStore keyStore(String text, String source, @Nullable String password)
            throws IOException, GeneralSecurityException {
        List<X509Certificate> certificates = certificates(text, source);
        MatchResult key = null;
        for (MatchResult block : BLOCK.matcher(text).results().toList()) {
            if (block.group(1).endsWith("PRIVATE KEY")) {
                key = block;
            }
        }
        KeyStore store = trustStore(certificates);
        if (key != null) {
            char[] keyPassword = Objects.requireNonNullElse(password, "").toCharArray();
            KeyChain.find(key(key, source, keyPassword), certificates)
                    .orElseThrow(() -> new InputException(source + " has a private key, but no certificate for it."))
                    .addTo(store, keyPassword);
        }
        return store;
    }

    /** Creates a key store in which the certificates are trusted. */
    static KeyStore trustStore(List<X509Certificate> certificates) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS"); // unlike PKCS12, it accepts passwords that are not ASCII
        store.load(null, null);
        for (int i = 0; i < certificates.size(); i++) {
            store.setCertificateEntry("certificate " + i, certificates.get(i));
        }
        return store;
    }

    /** Returns the certificates of the text, except those whose trust settings exclude server authentication. */
    static List<X509Certificate> certificates(String text, String source) {
        return BLOCK.matcher(text)
                .results()
                .filter(block -> block.group(1).equals("CERTIFICATE") || isTrustedForServers(block, source))
                .map(block -> certificate(block, source))
                .toList();
    }

    /** Returns whether a block is an OpenSSL TRUSTED CERTIFICATE whose trust settings allow server authentication. */
    private static boolean isTrustedForServers(MatchResult block, String source) {
        if (!block.group(1).equals("TRUSTED CERTIFICATE")) {
            return false;
        }
        try {
            List<DerValue> parts = DerValue.sequenceOf(bytes(block, source)).elements();
            List<DerValue> settings = parts.size() > 1 ? parts.get(1).elements() : List.of();
            for (DerValue uses : settings) {
                if ((uses.tag == DerValue.SEQUENCE && !hasServerAuth(uses))
                        || (uses.tag == REJECTED_USES_TAG && hasServerAuth(uses))) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            throw new InputException(source + " has a malformed certificate: " + e.getMessage());
        }
    }

    private static boolean hasServerAuth(DerValue uses) throws IOException {
        return uses.elements().stream().map(DerValue::hex).anyMatch(SERVER_AUTH_OIDS::contains);
    }

    private static X509Certificate certificate(MatchResult block, String source) {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(bytes(block, source)));
        } catch (CertificateException e) {
            throw new InputException(source + " has a malformed certificate: " + e.getMessage());
        }
    }

    private static KeyChain.Encoded key(MatchResult block, String source, char[] password) {
        String type = block.group(1);
        if (type.equals("ENCRYPTED PRIVATE KEY")) {
            return new KeyChain.Encoded(decrypt(bytes(block, source), source, password), true);
        }
        if (!type.matches("(RSA |EC )?PRIVATE KEY")) {
            throw new InputException(source + " has an unsupported kind of " + type
                    + ". Convert it to PKCS#8: openssl pkcs8 -topk8 -in KEY -out key.pem");
        }
        if (LegacyPemKey.isEncrypted(block.group(2))) {
            requirePassword(source, password);
            try {
                return new KeyChain.Encoded(LegacyPemKey.decrypt(block.group(2), password), false);
            } catch (GeneralSecurityException e) {
                throw notDecrypted(source, e);
            }
        }
        return new KeyChain.Encoded(bytes(block, source), type.equals("PRIVATE KEY"));
    }

    private static byte[] decrypt(byte[] encrypted, String source, char[] password) {
        requirePassword(source, password);
        try {
            return EncryptedPkcs8Key.decrypt(encrypted, password);
        } catch (IOException | GeneralSecurityException e) {
            throw notDecrypted(source, e);
        }
    }

    private static void requirePassword(String source, char[] password) {
        if (password.length == 0) {
            throw new InputException(source + " has an encrypted key, but its password is not set.");
        }
    }

    private static InputException notDecrypted(String source, Exception cause) {
        return new InputException(source + " has a key that cannot be decrypted: the password is incorrect, or the JDK"
                + " lacks its cipher (" + cause.getMessage() + ").");
    }

    private static byte[] bytes(MatchResult block, String source) {
        try {
            return Base64.getMimeDecoder().decode(block.group(2));
        } catch (IllegalArgumentException e) {
            throw new InputException(source + " has a " + block.group(1) + " that is not valid base64.");
        }
    }
}
