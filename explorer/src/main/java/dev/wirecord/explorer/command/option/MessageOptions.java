package dev.wirecord.explorer.command.option;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.input.ChosenMessage;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.MessageSequence;
import dev.wirecord.explorer.input.Recognition;
import dev.wirecord.explorer.input.ResponseFrames;
import dev.wirecord.explorer.input.detect.ValueFinder;
import dev.wirecord.explorer.input.detect.ValueTags;
import dev.wirecord.explorer.input.detect.VersionPrefix;
import dev.wirecord.explorer.names.MessageArguments;
import dev.wirecord.explorer.names.MessageNames;
import dev.wirecord.explorer.names.VersionNames;
import dev.wirecord.explorer.schemafiles.LoadedMessages;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** What a command's bytes are: a request frame, which says what it is in, or what these options say. */
public final class MessageOptions {

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = {"-r", "--response"},
            description = "The bytes are a response frame. Requires --api and --version, which its header lacks.")
    private boolean response;

    @Option(
            names = {"-b", "--body"},
            description = "The bytes are a body, without size prefix and header. Requires --api and --version.")
    private boolean body;

    @Option(
            names = "--prefixed",
            description = "The bytes are a record key or value as the serde writes it: an int16 version, then the"
                    + " body. Requires --api.")
    private boolean prefixed;

    @Option(
            names = {"-a", "--api"},
            paramLabel = "NAME|KEY",
            completionCandidates = Candidates.Messages.class,
            description = "The API of the response or body, or, with --body or --prefixed, the name of any message.")
    private String api;

    @Option(
            names = {"-v", "--version"},
            paramLabel = "N",
            completionCandidates = Candidates.Versions.class,
            description = "The version of the response or body.")
    private String version;

    /** Returns whether the options name a message whose bytes have a version prefix. */
    public boolean isPrefixedMessage() {
        return prefixed && api != null;
    }

    /** Returns the message of version-prefixed input; empty without {@code --prefixed}. */
    public Optional<MessageSchema> prefixed(CodecRegistry registry) {
        if (prefixed && api == null) {
            throw new ParameterException(spec.commandLine(), "--prefixed requires --api NAME");
        }
        if (prefixed && version != null) {
            throw new ParameterException(
                    spec.commandLine(), "--prefixed cannot be combined with --version; the prefix has the version");
        }
        return prefixed ? Optional.of(new MessageNames(registry).message(api, type())) : Optional.empty();
    }

    /** What was given, frame after frame. */
    public Iterator<Recognition> explain(CodecRegistry registry, LongMessages messages, GivenBytes given) {
        Optional<MessageSchema> stored = prefixed(registry);
        if (stored.isPresent()) {
            byte[] bytes = given.bytes();
            return List.of(VersionPrefix.stored(stored.get(), bytes, messages.explainer(bytes.length)))
                    .iterator();
        }
        requireTogether();
        MessageSequence.Explainers explainers =
                (known, size) -> (known == registry ? messages : messages.with(known)).explainer(size);
        if (!response && !body) {
            Optional<Recognition> record = kafkaRecord(messages, given);
            if (record.isPresent()) {
                Recognition first = new MessageSequence(registry, explainers, given).next();
                if (!first.isSound() || first.isGuess()) {
                    return record.stream().iterator();
                }
            }
            return new MessageSequence(registry, explainers, given);
        }
        CodecRegistry known = new ChosenMessage(api, type(), version).registry(registry);
        boolean isOlder = known != registry;
        byte[] bytes = given.bytes();
        if (body) {
            Recognition found = body(known, explainers.of(known, bytes.length), bytes);
            return List.of(isOlder ? found.advised(MessageSequence.OLDER) : found)
                    .iterator();
        }
        MessageNames names = new MessageNames(known);
        MessageSchema schema = names.message(MessageArguments.ofApi(names, api), MessageType.RESPONSE);
        return new ResponseFrames(known, isOlder, explainers, schema, VersionNames.version(schema, version), bytes);
    }

    /** Reads the bytes as one of the Kafka records that the user has loaded. */
    private static Optional<Recognition> kafkaRecord(LongMessages messages, GivenBytes given) {
        CodecRegistry records = LoadedMessages.kafkaRecords();
        if (records.entries().isEmpty()) {
            return Optional.empty();
        }
        byte[] bytes = given.bytes();
        return new ValueFinder(records, messages.explainer(bytes.length), bytes).valid();
    }

    /** Warns if no option named the message, and the one that was inferred may be unrelated to the bytes. */
    public void warnIfInferred(Recognition found) {
        if (api == null) {
            ValueTags.warning(found.tree())
                    .ifPresent(warning -> spec.commandLine().getErr().println(warning));
        }
    }

    private void requireTogether() {
        boolean needed = response || body;
        if (needed && (api == null || version == null)) {
            throw new ParameterException(
                    spec.commandLine(), (body ? "--body" : "--response") + " requires --api NAME and --version N");
        }
        if (!needed && (api != null || version != null)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--api and --version require --response or --body; a request frame has both in its header"
                            + (version == null ? ". For a record value, add --prefixed" : ""));
        }
    }

    private MessageType type() {
        return response ? MessageType.RESPONSE : MessageType.REQUEST;
    }

    private Recognition body(CodecRegistry registry, Explainer explainer, byte[] bytes) {
        MessageSchema schema = new MessageNames(registry).message(api, type());
        int number = VersionNames.version(schema, version);
        MessageTree tree = explainer.body(schema, number, ByteBuffer.wrap(bytes));
        return VersionPrefix.check(
                tree, bytes, (rest, prefixed) -> explainer.body(schema, prefixed, ByteBuffer.wrap(rest)));
    }
}
