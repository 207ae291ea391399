package dev.wirecord.conversation;

import java.nio.ByteBuffer;

/**
 * Distinguishes raw SASL tokens from requests by their bytes alone, because a capture may lack the handshake. Parsing the
 * header is not enough: a PLAIN token with a seven-letter user name and a long password has a valid one.
 *
 * <p>All methods take a frame with its size prefix at index 0.
 */
final class TokenDetector {

    /** The index after the API key, the API version and the correlation id. */
    static final int ID_END = 12;

    private static final int API_KEY = 4;
    private static final int API_VERSION = 6;
    private static final int CLIENT_ID = ID_END + Short.BYTES;
    private static final int MAX_KAFKA_API_KEY = 999;

    private static final int PLAIN_SEPARATORS = 2;
    private static final int OAUTHBEARER_SEPARATOR = 1;

    /** The DER tag and two-byte length form of a large GSS-API context token (RFC 2743, section 3.1). */
    private static final int GSS_CONTEXT_TOKEN = 0x6082;

    /** The id of a Kerberos wrap token, whose fourth byte is 0xff (RFC 4121, section 4.2.6.2). */
    private static final int GSS_WRAP_TOKEN = 0x0504;

    private TokenDetector() {}

    /** Returns whether a frame is a token although none is expected. A frame too short for a request id is not. */
    static boolean isUnexpectedToken(ByteBuffer frame) {
        return frame.limit() >= ID_END
                && !hasLowVersion(frame)
                && (isText(frame) || isGssApi(frame) || !(hasClientId(frame) || isMaskedAfterId(frame)));
    }

    /** Returns whether a frame is a request although a token, of any mechanism, is expected. */
    static boolean isUnexpectedRequest(ByteBuffer frame) {
        return hasClientId(frame)
                && !isUnexpectedToken(frame)
                && (hasLowVersion(frame) || uint16(frame, API_KEY) <= MAX_KAFKA_API_KEY);
    }

    /** Returns whether a frame is what {@link Redactor} leaves of an undecodable request: its id, then asterisks. */
    static boolean isMaskedAfterId(ByteBuffer frame) {
        for (int i = ID_END; i < frame.limit(); i++) {
            if (frame.get(i) != '*') {
                return false;
            }
        }
        return frame.limit() > ID_END;
    }

    /**
     * Returns whether the version reads as NUL and a control character. That holds for every request that a broker executes,
     * so a client cannot get one past a gateway's filter by making it look like a token.
     */
    private static boolean hasLowVersion(ByteBuffer frame) {
        return uint16(frame, API_VERSION) < ' ';
    }

    private static boolean hasClientId(ByteBuffer frame) {
        if (frame.limit() < CLIENT_ID) {
            return false;
        }
        int length = frame.getShort(ID_END);
        // Brokers read any negative length as null.
        return length <= frame.limit() - CLIENT_ID && (length >= -1 || hasLowVersion(frame));
    }

    /** Returns whether the bytes up to the high byte of the client id's length fit PLAIN, SCRAM or OAUTHBEARER. */
    private static boolean isText(ByteBuffer frame) {
        int separators = 0;
        for (int i = API_KEY; i <= ID_END && i < frame.limit(); i++) {
            byte next = frame.get(i);
            if (next == 0) {
                separators++;
            } else if (next == (byte) 0xff || (next > OAUTHBEARER_SEPARATOR && next < ' ')) {
                return false;
            }
        }
        return separators <= PLAIN_SEPARATORS;
    }

    private static boolean isGssApi(ByteBuffer frame) {
        int start = uint16(frame, API_KEY);
        return start == GSS_CONTEXT_TOKEN || (start == GSS_WRAP_TOKEN && frame.get(API_VERSION + 1) == (byte) 0xff);
    }

    private static int uint16(ByteBuffer frame, int index) {
        return frame.getShort(index) & 0xffff;
    }
}
