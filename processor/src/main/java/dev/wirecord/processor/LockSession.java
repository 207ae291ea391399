package dev.wirecord.processor;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Reporter;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.lock.WireLock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.TypeElement;
import org.jspecify.annotations.Nullable;

/** Connects the wire lock to one compilation: decides whether the lock applies, and when it is written. */
final class LockSession {

    static final String LOCK_OPTION = "wirecord.lock";

    private final ProcessingEnvironment environment;
    private final CompiledTypes compiled;
    private final Reporter reporter;
    private final @Nullable String file;
    private @Nullable JavacOutcome outcome;
    private @Nullable WireLock lock;

    LockSession(ProcessingEnvironment environment, CompiledTypes compiled, Reporter reporter) {
        this.environment = environment;
        this.compiled = compiled;
        this.reporter = reporter;
        this.file = environment.getOptions().get(LOCK_OPTION);
        if (file != null) {
            // A method reference would load javac's API under other compilers too.
            JavacEnvironment.unwrap(environment).ifPresent(javac -> outcome = JavacOutcome.listen(javac));
        }
    }

    /** Registers the classes of a round, which must compile before the lock is written. */
    void add(RoundEnvironment round) {
        if (outcome != null) {
            outcome.expect(round);
        }
    }

    /** Compares all messages found so far with the lock. */
    void check(List<ListedMessage> messages, ClassOutput output, Diagnostics diagnostics) {
        if (file == null || messages.isEmpty()) {
            return;
        }
        WireLock found = new WireLock(file, SourceAnchor.at(messages.get(0).type()), diagnostics);
        if (applies(found.records(), output)) {
            lock = found;
            // As in the provider, a recompiled message takes the key from a class left by an earlier compilation.
            Predicate<String> keepsBlock = record -> message(record)
                    .filter(type -> compiled.has(type) || !output.has(type))
                    .isPresent();
            messages.forEach(message -> found.followKey(message.model(), keepsBlock));
            messages.forEach(message -> found.add(message.model(), message.declaration()));
        }
    }

    /** Reports locked messages that no longer exist, and schedules the update of the file. */
    void finish(boolean errorRaised) {
        WireLock checked = lock;
        if (checked == null) {
            return;
        }
        Diagnostics diagnostics = checked.checkRemoved(record -> message(record).isEmpty());
        print(diagnostics);
        if (errorRaised || !diagnostics.isClean() || checked.isUpToDate()) {
            return;
        }
        if (outcome != null) {
            outcome.onSuccess(() -> print(checked.write()));
        } else {
            print(checked.write());
        }
    }

    /**
     * Returns whether the lock belongs to this compilation, and not to one on the class path. Tests never create a lock,
     * because it would be that of main sources without messages.
     */
    private boolean applies(Set<String> records, ClassOutput output) {
        Predicate<String> isElsewhere = record -> output.isElsewhere(record, compiled);
        return output.isOfTests()
                ? !records.isEmpty() && records.stream().noneMatch(isElsewhere)
                : records.isEmpty()
                        || !records.stream()
                                .allMatch(isElsewhere.and(
                                        record -> message(record).isPresent()));
    }

    private Optional<TypeElement> message(String record) {
        return Optional.ofNullable(environment.getElementUtils().getTypeElement(record))
                .filter(type -> type.getAnnotation(KafkaMessage.class) != null);
    }

    private void print(Diagnostics diagnostics) {
        reporter.print(diagnostics, environment.getMessager());
    }
}
