package dev.wirecord.explorer.input;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.names.MessageNames;
import dev.wirecord.explorer.names.VersionNames;
import dev.wirecord.explorer.older.OlderKafka;
import dev.wirecord.io.BigEndian;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.nio.ByteBuffer;
import java.util.OptionalInt;

/**
 * A message by what people say of it.
 *
 * @param name its name, or the key or name of its API
 * @param type which message of the API it is
 * @param version the version as people type it, which may be {@link VersionNames#LATEST}
 */
public record ChosenMessage(String name, MessageType type, String version) {

    /**
     * The messages that have the version: today's, or those of an older Kafka where only they do.
     *
     * @param today today's
     */
    public CodecRegistry registry(CodecRegistry today) {
        OptionalInt number = VersionNames.number(version);
        return number.isEmpty() || !isOfApi()
                ? today
                : new MessageNames(today)
                        .findAny(name)
                        .flatMap(api -> OlderKafka.with(today, api.apiKey(), number.getAsInt()))
                        .orElse(today);
    }

    /**
     * The message as a registry has it.
     *
     * @throws dev.wirecord.explorer.names.UnknownNameException when there is none
     */
    public MessageSchema schema(CodecRegistry registry) {
        // A data message can have the name of an API.
        return isOfApi()
                ? new MessageNames(registry).message(name, type)
                : registry.codec(name).schema();
    }

    private boolean isOfApi() {
        return type == MessageType.REQUEST || type == MessageType.RESPONSE;
    }

    /** Returns whether a tree is of this message, and of this version unless that is the latest. */
    boolean describes(MessageTree tree) {
        return tree.schema() != null && tree.schema().name().equals(name) && allows(tree.version());
    }

    private boolean allows(int actualVersion) {
        return VersionNames.isLatest(version) || VersionNames.number(version).equals(OptionalInt.of(actualVersion));
    }

    /**
     * The number of the version.
     *
     * @throws dev.wirecord.error.UnsupportedVersionException when the message does not have it
     */
    public int version(MessageSchema schema) {
        return VersionNames.version(schema, version);
    }

    /**
     * Explains bytes as the message.
     *
     * @param isFrame whether they begin with a size prefix and a header. That of a request says which version it is
     * @throws InputException if the header of a request has another API key or version
     */
    public MessageTree explain(
            byte[] bytes, boolean isFrame, CodecRegistry today, MessageSequence.Explainers explainers) {
        CodecRegistry known = registry(today);
        MessageSchema schema = schema(known);
        if (isFrame && schema.type() == MessageType.REQUEST) {
            checkHeader(schema, bytes, today);
            CodecRegistry its = OlderKafka.withRequest(today, bytes, 0).orElse(today);
            return explainers.of(its, bytes.length).request(ByteBuffer.wrap(bytes));
        }
        Explainer explainer = explainers.of(known, bytes.length);
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return isFrame && schema.type() == MessageType.RESPONSE
                ? explainer.response(buffer, schema.apiKey(), version(schema))
                : explainer.body(schema, version(schema), buffer);
    }

    private void checkHeader(MessageSchema request, byte[] frame, CodecRegistry registry) {
        if (frame.length < Integer.BYTES + 2 * Short.BYTES) {
            return;
        }
        int apiKey = BigEndian.getShort(frame, Integer.BYTES);
        int actualVersion = BigEndian.getShort(frame, Integer.BYTES + Short.BYTES);
        if (apiKey != request.apiKey() || !allows(actualVersion)) {
            throw new InputException(request.name() + (VersionNames.isLatest(version) ? "" : " v" + version)
                    + " is chosen, but the request header has API key " + apiKey
                    + registry.api(apiKey).map(api -> " (" + api.name() + ")").orElse("") + " and version "
                    + actualVersion + ". Let the message be detected, or choose the body only if the bytes have no"
                    + " size prefix and header.");
        }
    }
}
