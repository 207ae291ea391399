package dev.wirecord.junit;

import java.lang.StackWalker.StackFrame;
import java.lang.management.ManagementFactory;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.management.InstanceNotFoundException;
import javax.management.MBeanServerDelegate;
import javax.management.MBeanServerNotification;
import javax.management.Notification;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Knows which code has created each open Java client. Requests cannot tell that: a test that feeds an application sends the same
 * ones as an application whose output a test reads. But the constructor of each client registers an MBean with its client id,
 * and JMX notifies listeners on that thread. Thread-safe.
 */
final class ClientOrigins {

    private static final String CLIENT_PACKAGE = "org.apache.kafka.clients.";
    private static final String CALLED_BY = "<";

    /** The stack above the constructor, by client id. */
    private static final Map<String, List<StackFrame>> STACKS = new ConcurrentHashMap<>();

    static {
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .addNotificationListener(
                            MBeanServerDelegate.DELEGATE_NAME, (event, unused) -> note(event), null, null);
        } catch (InstanceNotFoundException e) {
            throw new IllegalStateException("The platform MBean server has no delegate", e);
        }
    }

    private final @Nullable CodeSource testCode;

    /** Creates a view for a test. Clients that were created before the first view are unknown. */
    ClientOrigins(Class<?> testClass) {
        testCode = testClass.getProtectionDomain().getCodeSource();
    }

    private static void note(Notification notification) {
        if (!(notification instanceof MBeanServerNotification event)) {
            return;
        }
        ObjectName name = event.getMBeanName();
        String id = name.getKeyProperty("id");
        if (id == null || !name.getDomain().startsWith("kafka.") || !"app-info".equals(name.getKeyProperty("type"))) {
            return;
        }
        String clientId = id.startsWith("\"") ? ObjectName.unquote(id) : id;
        if (event.getType().equals(MBeanServerNotification.REGISTRATION_NOTIFICATION)) {
            STACKS.put(
                    clientId,
                    StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                            .walk(frames -> frames.dropWhile(frame -> !isInClient(frame))
                                    .dropWhile(ClientOrigins::isInClient)
                                    // How JUnit was called differs between a build and a rerun.
                                    .takeWhile(frame -> !frame.getClassName().startsWith("org.junit.platform."))
                                    .toList()));
        } else {
            STACKS.remove(clientId);
        }
    }

    private static boolean isInClient(StackFrame frame) {
        return frame.getClassName().contains(CLIENT_PACKAGE);
    }

    /** Returns whether the origin of a client is known. */
    boolean isKnown(String clientId) {
        return STACKS.containsKey(clientId);
    }

    /** Returns the place where test code has called the constructor of a client, which is the same in every run. */
    Optional<String> placeInTest(String clientId) {
        List<StackFrame> stack = STACKS.getOrDefault(clientId, List.of());
        if (stack.isEmpty() || !isInTest(stack.get(0))) {
            return Optional.empty();
        }
        return Optional.of(stack.stream()
                .filter(this::isInTest)
                .map(frame -> frame.getClassName() + ":" + frame.getLineNumber())
                .collect(Collectors.joining(CALLED_BY)));
    }

    /** Returns the classes and lines that call the constructors, for a message. */
    static String describe(Set<String> places) {
        return places.stream()
                .map(place -> place.split(CALLED_BY, -1)[0])
                .map(frame -> frame.substring(frame.lastIndexOf('.') + 1))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private boolean isInTest(StackFrame frame) {
        return testCode != null
                && testCode.equals(
                        frame.getDeclaringClass().getProtectionDomain().getCodeSource());
    }
}
