package dev.wirecord.explorer.input;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.input.detect.ValueFinder;
import dev.wirecord.explorer.input.detect.VersionPrefix;
import dev.wirecord.explorer.names.VersionNames;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.util.Iterator;
import java.util.List;

/**
 * The controls of the page "Explain bytes". Each choice is either applied to the input or rejected.
 *
 * @param message the name of the chosen message; empty for automatic detection
 * @param version the version as it was typed; empty for the highest
 * @param isFrame whether requests and responses have a size prefix and a header
 */
public record MessageChoice(String message, String version, boolean isFrame) {

    /** The initial state of the controls. */
    public static final MessageChoice AUTOMATIC = new MessageChoice("", "", true);

    /**
     * Returns the chosen message.
     *
     * @throws InputException if the registry has no message of that name
     */
    public ChosenMessage chosen(CodecRegistry registry) {
        CodecEntry entry = registry.entries().stream()
                .filter(each -> each.name().equals(message))
                .findFirst()
                .orElseThrow(() -> new InputException("Unknown message \"" + message + "\"."));
        return new ChosenMessage(message, entry.type(), version.isEmpty() ? VersionNames.LATEST : version);
    }

    /** Returns the messages in the input, of which there is at least one. */
    Iterator<Recognition> explain(GivenBytes given, CodecRegistry registry, MessageSequence.Explainers explainers) {
        if (message.isEmpty()) {
            return detect(given, registry, explainers);
        }
        ChosenMessage chosen = chosen(registry);
        if (isFrame && chosen.type() == MessageType.REQUEST) {
            return requestFirst(chosen, given, registry, explainers);
        }
        CodecRegistry known = chosen.registry(registry);
        boolean isOlder = !known.equals(registry);
        if (isFrame && chosen.type() == MessageType.RESPONSE) {
            MessageSchema response = chosen.schema(known);
            return new ResponseFrames(known, isOlder, explainers, response, chosen.version(response), given.bytes());
        }
        Recognition body = VersionPrefix.explain(chosen, given.bytes(), registry, explainers);
        return List.of(isOlder ? body.advised(MessageSequence.OLDER) : body).iterator();
    }

    private Iterator<Recognition> detect(
            GivenBytes given, CodecRegistry registry, MessageSequence.Explainers explainers) {
        if (!version.isEmpty()) {
            throw new InputException("A version needs a message: choose one under Message, or clear Version.");
        }
        // Without APIs there are no frames, and detection finds only record keys and values.
        if (isFrame || registry.apis().isEmpty()) {
            return new MessageSequence(registry, explainers, given);
        }
        byte[] bytes = given.bytes();
        Recognition value = new ValueFinder(registry, explainers.of(registry, bytes.length), bytes)
                .valid()
                .orElseThrow(
                        () -> new InputException("A body does not identify its message: choose one under Message."));
        return List.of(value).iterator();
    }

    /** Reads the first frame as the chosen request, and detects the others, such as its response. */
    private Iterator<Recognition> requestFirst(
            ChosenMessage chosen, GivenBytes given, CodecRegistry registry, MessageSequence.Explainers explainers) {
        MessageSequence sequence = new MessageSequence(registry, explainers, given);
        Recognition detected = sequence.next();
        Recognition request = detected.tree() != null && chosen.describes(detected.tree())
                ? detected
                : new Recognition(
                        "a request frame", chosen.explain(given.bytes(), true, registry, explainers), List.of());
        Recognition first = sequence.hasNext()
                ? request.advised("The choice of " + message + " applies to the first frame. The others are detected.")
                : request;
        return new Iterator<>() {
            private boolean isFirst = true;

            @Override
            public boolean hasNext() {
                return isFirst || sequence.hasNext();
            }

            @Override
            public Recognition next() {
                Recognition next = isFirst ? first : sequence.next();
                isFirst = false;
                return next;
            }
        };
    }
}
