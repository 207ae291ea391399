package dev.wirecord.conversation;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.frame.HeaderVersions;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces secrets in frames with asterisks, so that the frames can be shown or stored: SASL tokens, SCRAM credentials,
 * delegation tokens, password configs, and record values. Valid frames can still be decoded afterwards.
 *
 * <p>Redaction fails closed. A frame without a valid request header is masked whole, except for its size prefix, and so
 * is its response. An undecodable frame of an API that can carry secrets is masked after its correlation id. Unknown
 * APIs with a valid header stay as they are.
 *
 * <p>Immutable and thread-safe.
 *
 * <p>These parts are masked:
 *
 * <ul>
 *   <li>Raw SASL tokens, which follow SaslHandshake v0: the whole frame and its response, even if the token was
 *       pipelined or the capture lacks the handshake.
 *   <li>Any other frame without a valid request header: the whole frame and its response; it may be listed as a SASL
 *       token.
 *   <li>SaslAuthenticate, AlterUserScramCredentials, delegation token APIs, Envelope: tokens, salts, salted passwords,
 *       HMACs, embedded messages and unknown tagged fields.
 *   <li>AlterConfigs, IncrementalAlterConfigs, DescribeConfigs, CreateTopics, StreamsGroupHeartbeat,
 *       StreamsGroupDescribe: values of secret configs, error messages in the response to a request that sets one, and
 *       unknown tagged fields.
 *   <li>A malformed body or an unknown version of one of these APIs: everything after the correlation id.
 * </ul>
 */
public final class Redactor {

    private static final int SIZE_PREFIX = Integer.BYTES;
    private static final int CORRELATION_ID_END = SIZE_PREFIX + Integer.BYTES;

    private static final Set<Integer> WITH_RECORDS =
            Set.of(ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.SHARE_FETCH, ApiKeys.FETCH_SNAPSHOT);

    private final CodecRegistry registry;
    private final boolean keepsRecords;

    /** Creates a redactor that also masks record values and headers. */
    public Redactor(CodecRegistry registry) {
        this(registry, false);
    }

    private Redactor(CodecRegistry registry, boolean keepsRecords) {
        this.registry = Objects.requireNonNull(registry, "registry");
        this.keepsRecords = keepsRecords;
    }

    /** Returns a redactor that keeps record values and headers. */
    public Redactor withRecordValues() {
        return new Redactor(registry, true);
    }

    /** Returns the request frame with its secrets masked. */
    public ByteBuffer request(Exchange exchange) {
        ByteBuffer frame = exchange.frame().slice();
        return hasValidHeader(exchange) ? redact(exchange, MessageType.REQUEST, frame) : hideFrom(SIZE_PREFIX, frame);
    }

    /** Returns the response frame with its secrets masked; empty if there is no response. */
    public Optional<ByteBuffer> answer(Exchange exchange) {
        return exchange.answer()
                .map(ByteBuffer::slice)
                .map(frame -> hasValidHeader(exchange)
                        ? redact(exchange, MessageType.RESPONSE, frame)
                        : hideFrom(SIZE_PREFIX, frame));
    }

    private boolean hasValidHeader(Exchange exchange) {
        RequestId id = exchange.id();
        if (exchange.mayBeToken() || id.apiKey() < 0 || id.apiVersion() < 0) {
            return false;
        }
        ByteBuffer frame = exchange.frame().slice();
        try {
            ByteReader in = ByteReader.viewOf(frame, ReadProfile.KAFKA, ReadLimits.DEFAULT);
            RequestHeader.CODEC.read(in.skip(SIZE_PREFIX), headerVersion(id));
            return true;
        } catch (KafkaCodecException e) {
            // Recordings are redacted a second time when they are shown.
            return TokenDetector.isMaskedAfterId(frame);
        }
    }

    private int headerVersion(RequestId id) {
        Versions flexible = registry.api(id.apiKey())
                .flatMap(Api::request)
                .filter(request -> request.versions().contains(id.apiVersion()))
                .map(request -> registry.request(id.apiKey()).schema().flexible())
                .orElse(Versions.NONE);
        return HeaderVersions.request(id.apiKey(), id.apiVersion(), flexible);
    }

    private ByteBuffer redact(Exchange exchange, MessageType type, ByteBuffer frame) {
        RequestId id = exchange.id();
        boolean hasRecords = !keepsRecords && WITH_RECORDS.contains(id.apiKey());
        if (!hasRecords && !Secrets.areIn(id.apiKey())) {
            return frame;
        }
        boolean isResponse = type == MessageType.RESPONSE;
        // A broker's error message can quote the config value that it rejects.
        boolean masksErrorMessages = isResponse
                && Secrets.carriesConfigs(id.apiKey())
                && !request(exchange).equals(exchange.frame());
        FieldMasker masker = new FieldMasker(id.apiKey(), keepsRecords, masksErrorMessages);
        try {
            FrameBody body = FrameBody.read(registry, type, id, frame);
            return body.with(masker.mask(body), id.apiVersion(), frame);
        } catch (KafkaCodecException e) {
            // The client id is masked, too: with a corrupt length it extends into the body.
            return hideFrom(isResponse ? CORRELATION_ID_END : TokenDetector.ID_END, frame);
        }
    }

    private static ByteBuffer hideFrom(int start, ByteBuffer frame) {
        int kept = Math.min(start, frame.remaining());
        return ByteBuffer.allocate(frame.remaining())
                .put(frame.slice(0, kept))
                .put(RecordValues.asterisks(frame.remaining() - kept))
                .flip();
    }
}
