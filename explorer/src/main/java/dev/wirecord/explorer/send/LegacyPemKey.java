package dev.wirecord.explorer.send;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Decrypts a key in OpenSSL's traditional PEM encryption, as {@code openssl genrsa -des3} wrote it before OpenSSL 3. */
final class LegacyPemKey {

    private static final Pattern HEADER =
            Pattern.compile("DEK-Info: *(?:DES-EDE3|AES-(128|192|256))-CBC,((?:\\p{XDigit}{16}){1,2})");
    private static final int TRIPLE_DES_KEY_BYTES = 24;
    private static final int SALT_BYTES = 8;

    private LegacyPemKey() {}

    /** Returns whether the text between a PEM block's BEGIN and END lines is encrypted in this way. */
    static boolean isEncrypted(String body) {
        return body.contains("Proc-Type:");
    }

    /** Returns the key in PKCS#1 or SEC 1. */
    @SuppressWarnings("InsecureCryptoUsage") // the file format dictates the cipher
    static byte[] decrypt(String body, char[] password) throws GeneralSecurityException {
        Matcher header = HEADER.matcher(body);
        if (!header.find()) {
            throw new NoSuchAlgorithmException("DEK-Info must name AES or DES-EDE3 in CBC mode");
        }
        String algorithm = header.group(1) == null ? "DESede" : "AES";
        int keyBytes = header.group(1) == null ? TRIPLE_DES_KEY_BYTES : Integer.parseInt(header.group(1)) / Byte.SIZE;
        byte[] iv = HexFormat.of().parseHex(header.group(2));
        Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(deriveKey(password, iv), 0, keyBytes, algorithm),
                new IvParameterSpec(iv));
        try {
            return cipher.doFinal(Base64.getMimeDecoder().decode(body.substring(header.end())));
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("the key is not valid base64", e);
        }
    }

    /** Derives 32 bytes like EVP_BytesToKey with MD5 and one iteration. The salt is the start of the IV. */
    private static byte[] deriveKey(char[] password, byte[] iv) throws NoSuchAlgorithmException {
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        ByteBuffer key = ByteBuffer.allocate(2 * md5.getDigestLength());
        byte[] block = {};
        while (key.hasRemaining()) {
            md5.update(block);
            md5.update(new String(password).getBytes(StandardCharsets.UTF_8));
            md5.update(iv, 0, SALT_BYTES);
            block = md5.digest();
            key.put(block);
        }
        return key.array();
    }
}
