package dev.wirecord.explorer.send;

import dev.wirecord.explorer.input.InputException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/** Reads PEM certificates and keys (RFC 7468). */
final class PemText {

    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----((?:[^-]++|-(?!----))*+)-----END \\1-----");

    private PemText() {}

    /**
     * Creates a key store in which every certificate is trusted, with an entry for the key and its chain if there is a key.
     *
     * @param source the file or config, for errors
     * @param password decrypts the key, and protects it in the store
     */
    static KeyStore keyStore(String text, String source, @Nullable String password)
            throws IOException, GeneralSecurityException {
        List<X509Certificate> certificates = new ArrayList<>();
        MatchResult key = null;
        for (MatchResult block : BLOCK.matcher(text).results().toList()) {
            if (block.group(1).equals("CERTIFICATE")) {
                certificates.add(certificate(block, source));
            } else if (block.group(1).endsWith("PRIVATE KEY")) {
                key = block;
            }
        }
        KeyStore store = KeyStore.getInstance("JKS"); // unlike PKCS12, it accepts passwords that are not ASCII
        store.load(null, null);
        for (int i = 0; i < certificates.size(); i++) {
            store.setCertificateEntry("certificate " + i, certificates.get(i));
        }
        if (key != null) {
            char[] keyPassword = Objects.requireNonNullElse(password, "").toCharArray();
            KeyChain.find(key(key, source, keyPassword), certificates)
                    .orElseThrow(() -> new InputException(source + " has a private key, but no certificate for it."))
                    .addTo(store, keyPassword);
        }
        return store;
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
            EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(encrypted);
            // JDK 17 reveals the scheme inside PBES2 only through the parameters' toString().
            String algorithm =
                    info.getAlgName().equals("PBES2") ? info.getAlgParameters().toString() : info.getAlgName();
            Cipher cipher = Cipher.getInstance(algorithm);
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password)),
                    info.getAlgParameters());
            return info.getKeySpec(cipher).getEncoded();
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
