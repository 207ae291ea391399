package dev.wirecord.junit;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips the other faults of a sweep, to keep the build short. {@code -Dsweep.all=true} runs them too. */
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(OnlyFaults.Condition.class)
public @interface OnlyFaults {

    /** Returns parts of the display names of the faults that run. */
    String[] value();

    /** Applies the annotation. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            String name = context.getDisplayName();
            boolean isSelected = Boolean.getBoolean("sweep.all")
                    || !name.contains("#")
                    || Stream.of(context.getRequiredTestMethod()
                                    .getAnnotation(OnlyFaults.class)
                                    .value())
                            .anyMatch(name::contains);
            return isSelected
                    ? ConditionEvaluationResult.enabled(null)
                    : ConditionEvaluationResult.disabled("not selected");
        }
    }
}
