package dev.wirecord.processor.lock;

import dev.wirecord.processor.diagnostic.LockProblem;
import java.util.List;

/**
 * Something that the base lock has, and that the lock has lost or changed.
 *
 * @param name the message or field, as a line of {@code wire.overrides} names it
 * @param facts the arguments of the problem's message
 * @param rules the first version of the CI rules in which it is an error
 */
record BaseDifference(String name, LockProblem problem, List<Object> facts, int rules) {

    BaseDifference(String name, LockProblem problem, List<Object> facts) {
        this(name, problem, facts, Overrides.FIRST_RULES);
    }
}
