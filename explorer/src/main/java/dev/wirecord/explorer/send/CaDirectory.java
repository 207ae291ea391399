package dev.wirecord.explorer.send;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * Finds the files of a CA directory that OpenSSL, and therefore librdkafka, ignores. OpenSSL looks for a certificate only
 * in the files {@code HASH.0}, {@code HASH.1} and so on, where HASH is the hash of its subject.
 */
final class CaDirectory {

    private static final int UTF8_STRING = 0x0c;
    private static final int SET = 0x31;

    /** The ASN.1 string types that OpenSSL normalizes: UTF8, Printable, T61, IA5, Visible, Universal and BMP. */
    private static final Map<Integer, Charset> STRING_TYPES = Map.of(
            UTF8_STRING,
            UTF_8,
            0x13,
            ISO_8859_1,
            0x14,
            ISO_8859_1,
            0x16,
            ISO_8859_1,
            0x1a,
            ISO_8859_1,
            0x1c,
            Charset.forName("UTF-32BE"),
            0x1e,
            UTF_16BE);

    private CaDirectory() {}

    /** Returns the sorted names of the files with a certificate that OpenSSL would not find. */
    static List<String> ignoredByOpenSsl(Path directory) throws IOException, GeneralSecurityException {
        Map<String, List<X509Certificate>> certificates = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                certificates.put(
                        String.valueOf(file.getFileName()),
                        PemText.certificates(Files.readString(file, ISO_8859_1), file.toString()));
            }
        }
        List<String> ignored = new ArrayList<>();
        for (Map.Entry<String, List<X509Certificate>> file : certificates.entrySet()) {
            for (X509Certificate certificate : file.getValue()) {
                if (!isFound(certificate, certificates)) {
                    ignored.add(file.getKey());
                    break;
                }
            }
        }
        return ignored;
    }

    private static boolean isFound(X509Certificate certificate, Map<String, List<X509Certificate>> files)
            throws IOException, GeneralSecurityException {
        String hash = subjectHash(certificate.getSubjectX500Principal());
        for (int i = 0; files.containsKey(hash + "." + i); i++) {
            if (files.getOrDefault(hash + "." + i, List.of()).contains(certificate)) {
                return true;
            }
        }
        return false;
    }

    /** Returns what {@code openssl x509 -subject_hash} prints: the start of the SHA-1 of the normalized name. */
    static String subjectHash(X500Principal subject) throws IOException, GeneralSecurityException {
        MessageDigest digest = MessageDigest.getInstance("SHA-1");
        for (DerValue rdn : DerValue.sequenceOf(subject.getEncoded()).get(0).elements()) {
            List<byte[]> attributes = new ArrayList<>();
            for (DerValue attribute : rdn.elements()) {
                DerValue type = attribute.get(0);
                attributes.add(encode(
                        DerValue.SEQUENCE,
                        List.of(encode(type.tag, List.of(type.content)), normalize(attribute.get(1)))));
            }
            attributes.sort(Arrays::compareUnsigned);
            digest.update(encode(SET, attributes));
        }
        return HexFormat.of()
                .toHexDigits(ByteBuffer.wrap(digest.digest())
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getInt());
    }

    /** Encodes a string as UTF-8, with its ASCII letters in lower case and its white space trimmed and collapsed. */
    private static byte[] normalize(DerValue value) {
        Charset charset = STRING_TYPES.get(value.tag);
        if (charset == null) {
            return encode(value.tag, List.of(value.content));
        }
        byte[] text = new String(value.content, charset)
                .replaceAll("\\s+", " ")
                .replaceAll("\\A | \\z", "")
                .getBytes(UTF_8);
        for (int i = 0; i < text.length; i++) {
            if (text[i] >= 'A' && text[i] <= 'Z') {
                text[i] = (byte) Character.toLowerCase(text[i]);
            }
        }
        return encode(UTF8_STRING, List.of(text));
    }

    private static byte[] encode(int tag, List<byte[]> content) {
        int length = content.stream().mapToInt(part -> part.length).sum();
        ByteArrayOutputStream der = new ByteArrayOutputStream();
        der.write(tag);
        int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length | 1) / Byte.SIZE;
        if (length >= 0x80) {
            der.write(0x80 | lengthBytes);
        }
        for (int i = lengthBytes - 1; i >= 0; i--) {
            der.write(length >> (i * Byte.SIZE));
        }
        content.forEach(der::writeBytes);
        return der.toByteArray();
    }
}
