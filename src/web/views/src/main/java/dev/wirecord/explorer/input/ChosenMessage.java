package dev.wirecord.explorer.input;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.names.MessageNames;
import dev.wirecord.explorer.names.VersionNames;
import dev.wirecord.explorer.older.OlderKafka;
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
        return number.isEmpty()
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
        return new MessageNames(registry).message(name, type);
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
     */
    public MessageTree explain(
            byte[] bytes, boolean isFrame, CodecRegistry today, MessageSequence.Explainers explainers) {
        CodecRegistry known = registry(today);
        MessageSchema schema = schema(known);
        if (isFrame && schema.type() == MessageType.REQUEST) {
            CodecRegistry its = OlderKafka.withRequest(today, bytes, 0).orElse(today);
            return explainers.of(its, bytes.length).request(ByteBuffer.wrap(bytes));
        }
        Explainer explainer = explainers.of(known, bytes.length);
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return isFrame && schema.type() == MessageType.RESPONSE
                ? explainer.response(buffer, schema.apiKey(), version(schema))
                : explainer.body(schema, version(schema), buffer);
    }
}
