package dev.wirecord.explorer.send;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Decrypts a PKCS#8 private key (RFC 8018). */
final class EncryptedPkcs8Key {

    private static final String PBES2_OID = "2a864886f70d01050d";
    private static final String PBKDF2_OID = "2a864886f70d01050c";

    private EncryptedPkcs8Key() {}

    static byte[] decrypt(byte[] encrypted, char[] password) throws IOException, GeneralSecurityException {
        DerValue key = DerValue.sequenceOf(encrypted).get(0);
        DerValue algorithm = key.get(0);
        if (algorithm.get(0).hex().equals(PBES2_OID)) {
            byte[] decrypted = pbes2(algorithm.get(1), password).doFinal(key.get(1).content);
            // An incorrect password can yield valid padding, so check that the key field is present.
            DerValue.sequenceOf(decrypted).get(0).get(2);
            return decrypted;
        }
        EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(encrypted);
        Cipher cipher = Cipher.getInstance(info.getAlgName());
        cipher.init(
                Cipher.DECRYPT_MODE,
                SecretKeyFactory.getInstance(info.getAlgName()).generateSecret(new PBEKeySpec(password)),
                info.getAlgParameters());
        return info.getKeySpec(cipher).getEncoded();
    }

    /** The JDK's own PBES2 rejects non-ASCII passwords, AES-192 and Triple DES, which {@code openssl req} uses. */
    @SuppressWarnings("InsecureCryptoUsage") // the file dictates the cipher
    private static Cipher pbes2(DerValue parameters, char[] password) throws IOException, GeneralSecurityException {
        DerValue derivation = parameters.get(0);
        DerValue scheme = parameters.get(1);
        SecretKeySpec key = switch (scheme.get(0).hex()) {
            case "2a864886f70d0307" -> deriveKey(derivation, password, "DESede", 192);
            case "608648016503040102" -> deriveKey(derivation, password, "AES", 128);
            case "608648016503040116" -> deriveKey(derivation, password, "AES", 192);
            case "60864801650304012a" -> deriveKey(derivation, password, "AES", 256);
            default -> throw new NoSuchAlgorithmException("the cipher must be AES or Triple DES in CBC mode");
        };
        Cipher cipher = Cipher.getInstance(key.getAlgorithm() + "/CBC/PKCS5Padding");
        cipher.init(Cipher.DECRYPT_MODE, key, new IvParameterSpec(scheme.get(1).content));
        return cipher;
    }

    private static SecretKeySpec deriveKey(DerValue derivation, char[] password, String cipher, int bits)
            throws IOException, GeneralSecurityException {
        if (!derivation.get(0).hex().equals(PBKDF2_OID)) {
            throw new NoSuchAlgorithmException("the key derivation function must be PBKDF2");
        }
        DerValue parameters = derivation.get(1);
        try {
            int iterations = new BigInteger(parameters.get(1).content).intValueExact();
            PBEKeySpec spec = new PBEKeySpec(password, parameters.get(0).content, iterations, bits);
            SecretKeyFactory factory = SecretKeyFactory.getInstance("PBKDF2WithHmac" + digest(parameters.elements()));
            return new SecretKeySpec(factory.generateSecret(spec).getEncoded(), cipher);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new GeneralSecurityException("invalid PBKDF2 parameters", e);
        }
    }

    private static String digest(List<DerValue> parameters) throws IOException, NoSuchAlgorithmException {
        DerValue last = parameters.get(parameters.size() - 1);
        if (last.tag != DerValue.SEQUENCE) {
            return "SHA1";
        }
        return switch (last.get(0).hex()) {
            case "2a864886f70d0207" -> "SHA1";
            case "2a864886f70d0208" -> "SHA224";
            case "2a864886f70d0209" -> "SHA256";
            case "2a864886f70d020a" -> "SHA384";
            case "2a864886f70d020b" -> "SHA512";
            default -> throw new NoSuchAlgorithmException("unsupported PBKDF2 digest");
        };
    }
}
