package dev.wirecord.explorer.command.option;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.input.ChosenMessage;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.MessageSequence;
import dev.wirecord.explorer.input.Recognition;
import dev.wirecord.explorer.input.Recognizer;
import dev.wirecord.explorer.input.detect.ValueFinder;
import dev.wirecord.explorer.input.detect.ValueTags;
import dev.wirecord.explorer.input.detect.VersionPrefix;
import dev.wirecord.explorer.names.MessageArguments;
import dev.wirecord.explorer.names.MessageNames;
import dev.wirecord.explorer.names.VersionNames;
import dev.wirecord.explorer.schemafiles.LoadedMessages;
import dev.wirecord.io.BigEndian;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** What a command's bytes are: a request frame, which says what it is in, or what these options say. */
public final class MessageOptions {

    private static final int SIZE_PREFIX = Integer.BYTES;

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
        if (!response && !body) {
            MessageSequence.Explainers explainers =
                    (known, size) -> (known == registry ? messages : messages.with(known)).explainer(size);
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
        return new Named(known, known != registry, messages, given.bytes());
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

    /** A body, or responses of one API, frame after frame as long as they are sound. */
    private final class Named implements Iterator<Recognition> {

        private final CodecRegistry registry;
        private final boolean isOlder;
        private final LongMessages messages;
        private final byte[] bytes;
        private int offset;
        private boolean isOver;

        Named(CodecRegistry registry, boolean isOlder, LongMessages messages, byte[] bytes) {
            this.registry = registry;
            this.isOlder = isOlder;
            this.messages = isOlder ? messages.with(registry) : messages;
            this.bytes = bytes;
        }

        @Override
        public boolean hasNext() {
            return !isOver;
        }

        @Override
        public Recognition next() {
            if (isOver) {
                throw new NoSuchElementException();
            }
            Recognition found = first();
            offset += found.tree().root().size();
            isOver = body || !found.isSound() || offset >= bytes.length;
            return isOlder ? found.advised(MessageSequence.OLDER) : found;
        }

        /** What the bytes from the offset on are, without a hold on those behind a sound frame. */
        private Recognition first() {
            long end = offset + SIZE_PREFIX + size(bytes, offset);
            if (!body && end < bytes.length) {
                Recognition frame = explain(Arrays.copyOfRange(bytes, offset, (int) end));
                if (frame.isSound()) {
                    return frame;
                }
            }
            return explain(Arrays.copyOfRange(bytes, offset, bytes.length));
        }

        private Recognition explain(byte[] some) {
            Explainer explainer = messages.explainer(some.length);
            return body ? body(registry, explainer, some) : response(registry, explainer, some);
        }
    }

    /** The size that a frame says it has; where there is none, one that no array has. */
    private static long size(byte[] bytes, int offset) {
        return bytes.length - offset < SIZE_PREFIX
                ? Integer.MAX_VALUE
                : Integer.toUnsignedLong(BigEndian.getInt(bytes, offset));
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

    private Recognition response(CodecRegistry registry, Explainer explainer, byte[] bytes) {
        MessageNames names = new MessageNames(registry);
        Api found = names.api(api);
        int number =
                VersionNames.version(names.message(MessageArguments.ofApi(names, api), MessageType.RESPONSE), version);
        MessageTree tree = explainer.response(ByteBuffer.wrap(bytes), found.apiKey(), number);
        String name = "a response frame of " + found.name() + " v" + number;
        if (tree.isSound()) {
            return new Recognition(name, tree, List.of());
        }
        ByteBuffer framed = ByteBuffer.allocate(SIZE_PREFIX + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .flip();
        if (explainer.response(framed, found.apiKey(), number).isSound()) {
            return new Recognition(name, tree, List.of("The size prefix is missing: prepend the size as an int32."));
        }
        return new Recognition(name, tree, Recognizer.advice(registry, bytes));
    }
}
