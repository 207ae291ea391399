package dev.wirecord.explorer.send;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** An ASN.1 value in DER, for the OpenSSL formats that the JDK does not parse. */
final class DerValue {

    static final int SEQUENCE = 0x30;

    private static final int MAX_LENGTH_BYTES = 3;

    final int tag;
    final byte[] content;

    private DerValue(int tag, byte[] content) {
        this.tag = tag;
        this.content = content;
    }

    /** Returns a sequence whose elements are the values encoded in {@code bytes}. */
    static DerValue sequenceOf(byte[] bytes) {
        return new DerValue(SEQUENCE, bytes);
    }

    List<DerValue> elements() throws IOException {
        List<DerValue> elements = new ArrayList<>();
        int position = 0;
        while (position < content.length) {
            require(content.length - position >= 2);
            int elementTag = content[position++] & 0xff;
            int length = content[position++];
            if (length < 0) {
                int lengthBytes = length & 0x7f;
                require(lengthBytes > 0 && lengthBytes <= Math.min(MAX_LENGTH_BYTES, content.length - position));
                length = 0;
                for (int i = 0; i < lengthBytes; i++) {
                    length = (length << Byte.SIZE) | (content[position++] & 0xff);
                }
            }
            require(length <= content.length - position);
            elements.add(new DerValue(elementTag, Arrays.copyOfRange(content, position, position + length)));
            position += length;
        }
        return elements;
    }

    DerValue get(int index) throws IOException {
        List<DerValue> elements = elements();
        require(index < elements.size());
        return elements.get(index);
    }

    /** Encodes a value from its tag and content. */
    static byte[] encode(int tag, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.length < 0x80) {
            out.write(content.length);
        } else {
            int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(content.length) / Byte.SIZE;
            out.write(0x80 | lengthBytes);
            for (int i = lengthBytes - 1; i >= 0; i--) {
                out.write(content.length >>> (i * Byte.SIZE));
            }
        }
        out.writeBytes(content);
        return out.toByteArray();
    }

    /** Returns the content in hex, for comparing object identifiers. */
    String hex() {
        return HexFormat.of().formatHex(content);
    }

    private static void require(boolean isValid) throws IOException {
        if (!isValid) {
            throw new IOException("malformed DER");
        }
    }
}
