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
 * Runs a test twice without faults, and then once for each of its requests and each fault that a Kafka cluster can produce
 * for that request. Use it instead of {@code @Test}. Every run gets a new {@link MockBroker}, which {@link
 * MockBrokerExtension} injects. A test without such a parameter is swept on the mock in its fields, such as a Spring bean,
 * which is {@linkplain MockBroker#clear cleared} after each run.
 *
 * <pre>
 * &#64;FaultSweep(strict = true)
 * void storesEachOrderOnce(MockBroker kafka) {
 *     new OrderService(kafka.address()).place("17");
 *     assertEquals(1, kafka.topic("orders").records().size());
 * }
 * </pre>
 *
 * <p>A failure shows the rule that reproduces it. A run whose fault never fired is aborted, and faults that were left out are
 * reported as one skipped invocation. If a run without faults fails, no faults are injected. The sweep prints a
 * summary, and fails if no fault fired.
 *
 * <p>When the test reads records, offsets or exchanges from the mock, or calls {@link MockBroker#verify()}, it first waits
 * until the clients have reacted to the fault. Additional records after the test method cause a warning in the summary.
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

    /**
     * Returns whether the sweep uses every fault and check, including those of later releases, which can fail a test that passes
     * today. It implies {@link #fatalErrors}, adds rebalances and the loss of an {@code acks=1} record, and fails if a group stalls
     * or the assertions cannot have seen a duplicate write. Clients with which the test only feeds or observes the application get
     * no faults.
     */
    boolean strict() default false;

    /** Returns the maximum number of runs with a fault. Every pair of API and fault kind gets one for each topic before any gets another. */
    int maxRuns() default 50;

    /**
     * Returns the duration of an outage in milliseconds. Clients retry during an outage, so it reaches the application only
     * if it exceeds their timeouts, such as the producer's {@code delivery.timeout.ms}.
     */
    long outageMillis() default 2000;

    /**
     * Returns whether Produce requests also get errors that producers do not retry, before or after the records are written.
     * They reach the application's error handling with default timeouts. A run passes if the test throws the client's exception,
     * or an exception caused by it.
     */
    boolean fatalErrors() default false;

    /**
     * Returns for how many milliseconds the clients must be quiet before the test reads the mock. While a failed request has not
     * been retried, or a consumer has yet to commit, the sweep waits six times as long. Raise it for an application with slow processing or a long backoff.
     */
    long quietMillis() default 500;
}
