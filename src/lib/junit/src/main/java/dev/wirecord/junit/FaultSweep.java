package dev.wirecord.junit;

import dev.wirecord.net.MockBroker;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs a test once without faults, and then once for each of its requests and each fault that a Kafka cluster can produce
 * for that request. Use it instead of {@code @Test}. Every run gets a new {@link MockBroker}, which {@link
 * MockBrokerExtension} injects.
 *
 * <pre>
 * &#64;FaultSweep
 * void storesEachOrderOnce(MockBroker kafka) {
 *     new OrderService(kafka.address()).place("17");
 *     assertEquals(1, kafka.topic("orders").records().size());
 * }
 * </pre>
 *
 * <p>A failure shows the rule that reproduces it. A run whose fault never fired is aborted, and faults that were left out are
 * reported as one skipped invocation. If the clean run fails, no faults are injected.
 *
 * <p>Runs are sequential and time out after 60 seconds each. {@link Execution} and {@link Timeout} on the test method
 * override that.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
@ExtendWith({MockBrokerExtension.class, FaultSweepExtension.class})
@Execution(ExecutionMode.SAME_THREAD)
@Timeout(60)
@SuppressWarnings("exports") // only JUnit needs access to FaultSweepExtension
public @interface FaultSweep {

    /** Returns the maximum number of runs with a fault. They are spread over kinds of faults, APIs and requests. */
    int maxRuns() default 50;

    /**
     * Returns the duration of an outage in milliseconds. Clients retry during an outage, so it reaches the application only
     * if it exceeds their timeouts, such as the producer's {@code delivery.timeout.ms}.
     */
    long outageMillis() default 2000;
}
