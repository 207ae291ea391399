package dev.wirecord.explorer.inspect;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.entity.Entities;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.explorer.older.OlderKafka;
import dev.wirecord.frame.CancelApi;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.HeaderVersions;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Decodes and redacts the frames of one API version, with the schemas of Kafka 3.9 if Kafka 4 removed it. Thread-safe. */
public final class ApiDecoder {

    private static final int SIZE_PREFIX = Integer.BYTES;

    private final int apiKey;
    private final int version;
    private final CodecRegistry registry;
    private final String name;
    private final Optional<Versions> knownVersions;
    private final boolean isOlder;
    private final boolean hasResponseSchema;
    private final Redactor redactor;
    private final Entities entities;
    private final Explainer explainer;
    private final Frames frames;

    ApiDecoder(CodecRegistry current, int apiKey, int version) {
        this.apiKey = apiKey;
        this.version = version;
        Optional<CodecRegistry> older = apiKey < 0 ? Optional.empty() : OlderKafka.with(current, apiKey, version);
        this.isOlder = older.isPresent();
        this.registry = older.orElse(CancelApi.registryFor(apiKey, current));
        Optional<Api> api = registry.api(apiKey);
        this.name = api.map(Api::name).orElse("API " + apiKey);
        this.knownVersions = api.flatMap(Api::request).map(CodecEntry::versions);
        this.hasResponseSchema = api.flatMap(Api::response)
                .filter(response -> response.versions().contains(version))
                .isPresent();
        this.redactor = new Redactor(registry).withRecordValues();
        this.entities = new Entities(registry);
        this.explainer = new Explainer(registry, ReadProfile.KAFKA, ReadLimits.DEFAULT);
        this.frames = new Frames(registry, ReadProfile.KAFKA, ReadLimits.DEFAULT).withViews();
    }

    /** Returns the registry that has this version, if any has. */
    public CodecRegistry registry() {
        return registry;
    }

    /** Returns whether this version is decoded with the schemas of Kafka 3.9, which have no record classes. */
    public boolean isOlder() {
        return isOlder;
    }

    /** Returns whether there is a schema for this version. */
    public boolean isKnown() {
        return knownVersions.isPresent() && knownVersions.get().contains(version);
    }

    /** Returns a redactor that keeps record values. */
    public Redactor redactor() {
        return redactor;
    }

    String name() {
        return name;
    }

    Entities entities() {
        return entities;
    }

    Frames frames() {
        return frames;
    }

    /** Explains why a version that is not {@linkplain #isKnown known} cannot be decoded. */
    Problem unknown() {
        return knownVersions
                .map(known -> new Problem(
                        Problem.Kind.UNKNOWN_VERSION,
                        !known.isNone() && version > known.highest()
                                ? "not decoded: the latest known version is " + known.highest()
                                : "not decoded: unknown version"))
                .orElse(new Problem(Problem.Kind.UNKNOWN_API, "not decoded: unknown API"));
    }

    /** Decodes a request as far as its bytes are present and valid. */
    MessageTree explainRequest(ByteBuffer frame) {
        return explainer.request(frame.slice());
    }

    /** Decodes a response as far as its bytes are present and valid. */
    MessageTree explainResponse(ByteBuffer frame) {
        return explainer.response(frame.slice(), apiKey, version);
    }

    /** Returns the fields of the redacted request that are present and valid. */
    public FieldValues request(Exchange exchange) {
        return exchange.isToken() || !isKnown() ? Fields.NONE : request(redactor.request(exchange));
    }

    /** Returns the fields of a request frame that are present and valid. */
    public FieldValues request(ByteBuffer frame) {
        try {
            MessageSchema schema = registry.request(apiKey).schema();
            ByteReader in = afterSizePrefix(frame);
            RequestHeader.CODEC.read(in, HeaderVersions.request(apiKey, version, schema.flexible()));
            return ValueReader.read(schema, version, frame.slice().position(in.offset()));
        } catch (KafkaCodecException e) {
            return explainRequest(frame).values().orElse(Fields.NONE);
        }
    }

    /** Returns the fields of the redacted response that are present and valid. */
    public FieldValues response(Exchange exchange) {
        return exchange.isToken() || !hasResponseSchema
                ? Fields.NONE
                : redactor.answer(exchange).map(this::response).orElse(Fields.NONE);
    }

    /** Returns the fields of a response frame that are present and valid. */
    public FieldValues response(ByteBuffer frame) {
        try {
            MessageSchema schema = registry.response(apiKey).schema();
            ByteReader in = afterSizePrefix(frame);
            ResponseHeader.CODEC.read(in, HeaderVersions.response(apiKey, version, schema.flexible()));
            return ValueReader.read(schema, version, frame.slice().position(in.offset()));
        } catch (KafkaCodecException e) {
            return explainResponse(frame).values().orElse(Fields.NONE);
        }
    }

    /** Returns whether the response can be decoded; a custom API may declare only its request. */
    public boolean hasResponseSchema() {
        return hasResponseSchema;
    }

    static ByteReader afterSizePrefix(ByteBuffer frame) {
        return ByteReader.viewOf(frame.slice(), ReadProfile.KAFKA, ReadLimits.DEFAULT)
                .skip(SIZE_PREFIX);
    }
}
