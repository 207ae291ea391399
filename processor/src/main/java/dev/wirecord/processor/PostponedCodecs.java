package dev.wirecord.processor;

import dev.wirecord.processor.companion.CompanionWriter;
import dev.wirecord.processor.diagnostic.Reporter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.TypeElement;

/**
 * The events whose schemas would get removed fields from the lock's block of a missing record. That is correct only if the
 * event has moved, and not if a processor is yet to generate the record. javac warns about a source that is written in the
 * last round, so their codecs wait until a round in which no processor has generated anything.
 */
final class PostponedCodecs {

    /** Ends the wait if another processor generates a class for each new one, including those that request a round. */
    private static final int MAX_ROUNDS = 10;

    private static final String SUFFIX = "_WirecordMoveRound";

    private final ProcessingEnvironment environment;
    private final CompanionWriter companions;
    private final Set<String> events = new LinkedHashSet<>();
    private int rounds;

    PostponedCodecs(ProcessingEnvironment environment, CompanionWriter companions) {
        this.environment = environment;
        this.companions = companions;
    }

    /** Postpones the codec of an event. */
    void add(TypeElement event) {
        events.add(event.getQualifiedName().toString());
    }

    /**
     * Returns the events whose codecs must be written in this round, or else makes sure that another round follows.
     *
     * @param wroteCodec whether this round has written a codec, which causes another round anyway
     */
    List<TypeElement> finishRound(RoundEnvironment round, boolean wroteCodec) {
        List<TypeElement> types = events.stream()
                .map(environment.getElementUtils()::getTypeElement)
                .toList();
        if (types.isEmpty() || isDue(round)) {
            events.clear();
            return types;
        }
        rounds++;
        if (!wroteCodec) {
            companions.requestRound(types.get(0), SUFFIX + rounds);
        }
        return List.of();
    }

    private boolean isDue(RoundEnvironment round) {
        return round.processingOver()
                || Reporter.hasEndedRounds(environment.getMessager())
                || rounds == MAX_ROUNDS
                || round.getRootElements().stream()
                        .allMatch(root -> root.toString().endsWith(SUFFIX + rounds));
    }
}
