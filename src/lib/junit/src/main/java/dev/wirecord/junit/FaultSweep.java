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
 * &#64;FaultSweep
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
 *
 * <p>A class-level or global timeout does not override that default. For code that ignores interrupts, use
 * {@code threadMode = SEPARATE_THREAD}. Setup and teardown methods need their own timeout. An assumption may skip the
 * warm-up run.
 *
 * <p>These requests add no runs: heartbeats, empty polls, Metadata refreshes, ApiVersions, SASL, telemetry,
 * LeaveGroup, and requests that equal an earlier one. Produce and the requests that extend or end a transaction always
 * count.
 *
 * <p>In a rebalance after delivery, the other records are withheld until the member has rejoined, for at most 10 s. A
 * group without an offset gets one at the delivered record.
 *
 * <p>A Fetch fault fires at the first request for its offset. If that is an empty poll, an outage can end before the
 * records arrive. On a shared mock, it hits the fetch that follows a delivery.
 *
 * <p>A printed rule is an ordinary rule, so the test no longer waits for the clients. That of a leader move has the
 * topic name of its run. A rebalance after delivery and a rolling deployment have no rule: rerun their invocations.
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
     * today. A strict sweep implies {@link #fatalErrors}, adds rebalances, rolling deployments and the loss of an {@code acks=1} record, and fails if a group stalls
     * or the assertions cannot have seen a duplicate write. Clients with which the test only feeds or observes the application get
     * no faults. With an {@link OtherMember} parameter, the other member of a rolling deployment also consumes records.
     *
     * <p>With {@code false}, the sweep is smaller, and can pass an application that loses records. Its summary names what
     * it leaves out.
     *
     * <p>A group stalls if it kept polling and committed all records in the clean run, but does not do so within 10
     * seconds plus ten quiet periods. That is checked at the first {@code verify} and after the test method. A consumer
     * may stop after a fatal error, and a live one need not repeat a failed commit.
     *
     * <p>A duplicate is missed if the test got a record but not its duplicate, in a topic that had no equal records in
     * the clean run. The check passes if any run saw a duplicate in that topic and passed.
     *
     * <p>A client gets no faults if test code creates it, other code creates clients too, and it only writes
     * topics that those read, or reads topics that they write. The test may call the constructor, or use a factory or template
     * of Spring Kafka, Vert.x or SmallRye's Kafka companion that creates a new client in every run. This works for the Java
     * clients in the test's JVM. Name others in {@link #testClients}, or add and read test data with {@link MockBroker#topic}.
     */
    boolean strict() default true;

    /**
     * Returns the {@code client.id} of clients that get no faults, in addition to those that a strict sweep recognizes as the
     * test's own. An id also matches with a numeric suffix, as Spring Kafka adds: {@code "feeder"} matches {@code feeder-1}.
     */
    String[] testClients() default {};

    /** Returns the maximum number of runs with a fault. Every pair of API and fault kind gets one for each topic before any gets another. */
    int maxRuns() default 50;

    /**
     * Returns the duration of an outage in milliseconds. Clients retry during an outage, so it reaches the application only
     * if it exceeds their timeouts, such as the producer's {@code delivery.timeout.ms}.
     *
     * <p>The producer requires {@code delivery.timeout.ms >= linger.ms + request.timeout.ms}. On a busy machine a short
     * client timeout can expire without a fault, so raise it together with this duration.
     *
     * <p>In a rolling deployment, the other member keeps its partitions for half of this duration. Records also wait for the
     * consumer's heartbeats, so the test's own timeouts must allow for two heartbeat intervals more.
     */
    long outageMillis() default 2000;

    /**
     * Returns whether Produce requests also get errors that producers do not retry, before or after the records are written.
     * They reach the application's error handling with default timeouts. A run passes if the test throws the client's exception,
     * or an exception caused by it. A {@link #strict} sweep always has these errors.
     *
     * <p>The Java producer retries for two minutes by default, which hides every retriable fault from the application.
     * When a test throws, its later assertions are skipped. To check an invariant anyway, catch the exception or assert
     * in {@code finally}. In a strict sweep, a run also passes if Kafka Streams has stopped without committing its
     * input.
     */
    boolean fatalErrors() default false;

    /**
     * Returns for how many milliseconds the clients must be quiet before the test reads the mock. While a failed request has not
     * been retried, or a consumer has yet to commit, the sweep waits six times as long. Raise it for an application with slow processing or a long backoff.
     *
     * <p>Heartbeats, empty polls, Metadata refreshes and repeated requests are not work. The wait also ends when no
     * client is connected. The longer wait for a commit does not apply if the consumer did not commit within that time
     * in the clean run, as with auto-commit. Reads inside rules do not wait.
     *
     * <p>For clients that never pause, a wait ends ten quiet periods after the fault, and {@code verify} after ten
     * quiet periods. All other waits of a run together have the same limit, so a test can read in a loop. Waits count
     * towards the test's own timeouts; a value of 1 makes them negligible.
     *
     * <p>The sweep also waits after the test method, and warns if more records arrive than in the clean run. A
     * redelivery or a periodic status record is not a bug, so the run does not fail.
     */
    long quietMillis() default 500;
}
