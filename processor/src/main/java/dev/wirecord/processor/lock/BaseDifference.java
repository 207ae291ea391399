package dev.wirecord.processor.lock;

import dev.wirecord.processor.diagnostic.LockProblem;
import java.util.List;

/**
 * Something that the base lock has, and that the lock has lost or changed.
 *
 * @param name the message or field, as a line of {@code wire.overrides} names it
 * @param facts the arguments of the problem's message
 * @param consequence what has changed and what that does to stored values, for the reviewer of an override
 * @param rules the first version of the CI rules in which it is an error
 */
record BaseDifference(String name, LockProblem problem, List<Object> facts, String consequence, int rules) {

    BaseDifference(String name, LockProblem problem, List<Object> facts, String consequence) {
        this(name, problem, facts, consequence, Overrides.FIRST_RULES);
    }
}
