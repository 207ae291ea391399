package dev.wirecord.explorer.send;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * A private key and its certificate chain, leaf first.
 *
 * @param key the key
 * @param certificates one or more
 */
record KeyChain(PrivateKey key, List<X509Certificate> certificates) {

    /** The signature algorithm for each key algorithm. */
    private static final Map<String, String> SIGNATURES =
            Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

    private static final byte[] PROBE = "probe".getBytes(StandardCharsets.US_ASCII);

    /** A key in DER: PKCS#8, or a bare RSA (PKCS#1) or EC (SEC 1) key. */
    static final class Encoded {

        private static final int SEQUENCE = 0x30;
        private static final int OCTET_STRING = 0x04;
        private static final byte[] VERSION_0 = {0x02, 1, 0};

        private final byte[] bytes;
        private final boolean isPkcs8;

        Encoded(byte[] bytes, boolean isPkcs8) {
            this.bytes = bytes;
            this.isPkcs8 = isPkcs8;
        }

        /** Wraps a bare key with the algorithm identifier of a public key (RFC 5208), because the JDK reads only PKCS#8. */
        byte[] pkcs8(PublicKey publicKey) {
            if (isPkcs8) {
                return bytes;
            }
            byte[] info = publicKey.getEncoded();
            int start = info[1] < 0 ? 2 + (info[1] & 0x7f) : 2;
            // The identifiers of RSA and of named curves are shorter than 128 bytes.
            byte[] algorithm = Arrays.copyOfRange(info, start, start + 2 + (info[start + 1] & 0x7f));
            return der(SEQUENCE, VERSION_0, algorithm, der(OCTET_STRING, bytes));
        }

        private static byte[] der(int tag, byte[]... parts) {
            int length = Stream.of(parts).mapToInt(part -> part.length).sum();
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            out.write(tag);
            if (length > 0x7f) {
                int size = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
                out.write(0x80 | size);
                for (int i = size - 1; i > 0; i--) {
                    out.write(length >>> (i * Byte.SIZE));
                }
            }
            out.write(length);
            Stream.of(parts).forEach(out::writeBytes);
            return out.toByteArray();
        }
    }

    /** Builds a key's chain from certificates in any order; returns empty if none matches the key. */
    static Optional<KeyChain> find(Encoded encodedKey, List<X509Certificate> certificates)
            throws GeneralSecurityException {
        for (X509Certificate certificate : certificates) {
            Optional<PrivateKey> key = read(encodedKey, certificate.getPublicKey());
            if (key.isPresent()) {
                return Optional.of(new KeyChain(key.get(), chain(certificate, certificates)));
            }
        }
        return Optional.empty();
    }

    /** Returns the private key if it matches the public key. */
    private static Optional<PrivateKey> read(Encoded encodedKey, PublicKey publicKey) throws GeneralSecurityException {
        String algorithm = publicKey.getAlgorithm();
        try {
            PrivateKey key = KeyFactory.getInstance(algorithm)
                    .generatePrivate(new PKCS8EncodedKeySpec(encodedKey.pkcs8(publicKey)));
            return isPair(key, publicKey, SIGNATURES.get(algorithm)) ? Optional.of(key) : Optional.empty();
        } catch (InvalidKeySpecException e) {
            return Optional.empty(); // a key of another algorithm
        }
    }

    private static boolean isPair(PrivateKey key, PublicKey publicKey, @Nullable String algorithm)
            throws GeneralSecurityException {
        if (algorithm == null) {
            return true; // the handshake fails if it does not match
        }
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update(PROBE);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update(PROBE);
        return signature.verify(signed);
    }

    private static List<X509Certificate> chain(X509Certificate own, List<X509Certificate> certificates) {
        List<X509Certificate> chain = new ArrayList<>(List.of(own));
        List<X509Certificate> others = new ArrayList<>(certificates);
        others.remove(own);
        Optional<X509Certificate> issuer = issuer(own, others);
        while (issuer.isPresent()) {
            chain.add(issuer.get());
            others.remove(issuer.get());
            issuer = issuer(issuer.get(), others);
        }
        return chain;
    }

    private static Optional<X509Certificate> issuer(X509Certificate certificate, List<X509Certificate> others) {
        X500Principal name = certificate.getIssuerX500Principal();
        return name.equals(certificate.getSubjectX500Principal())
                ? Optional.empty()
                : others.stream()
                        .filter(other -> other.getSubjectX500Principal().equals(name))
                        .findFirst();
    }

    void addTo(KeyStore store, char[] password) throws GeneralSecurityException {
        store.setKeyEntry("key", key, password, certificates.toArray(X509Certificate[]::new));
    }
}
