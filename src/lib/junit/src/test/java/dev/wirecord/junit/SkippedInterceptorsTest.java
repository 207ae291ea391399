package dev.wirecord.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.junit.Sweep.Status;
import dev.wirecord.net.MockBroker;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;

/** The extension of Quarkus calls a test method on an instance of its own, so later interceptors never run. */
class SkippedInterceptorsTest {

    static class CallsTheMethodItself implements InvocationInterceptor {
        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            ReflectionSupport.invokeMethod(
                    method.getExecutable(), ReflectionSupport.newInstance(method.getTargetClass()));
            invocation.skip();
        }
    }

    @ExtendWith(CallsTheMethodItself.class)
    static class StaticField {
        private static MockBroker kafka;

        @BeforeAll
        static void start() {
            kafka = MockBroker.start();
        }

        @AfterAll
        static void stop() {
            kafka.close();
        }

        @QuickSweep
        void listsGroups() {
            assertTrue(Clients.listGroups(kafka, "Stable"));
        }
    }

    @ExtendWith(CallsTheMethodItself.class)
    static class InstanceField {
        @Nullable MockBroker kafka;

        @QuickSweep
        void doesNothing() {}
    }

    @Test
    void aStaticFieldIsSwept() {
        Sweep runs = Sweep.of(StaticField.class);

        assertEquals(List.of("warm-up run", "clean run"), runs.names(Status.SUCCESSFUL), runs::toString);
        assertEquals(List.of(FaultSweepTest.FIRST), runs.names(Status.FAILED), runs::toString);
    }

    @Test
    void aFieldOfAnotherInstanceIsExplained() {
        Sweep runs = Sweep.of(InstanceField.class);

        assertTrue(runs.run("warm-up run").message().endsWith("make the field static"), runs::toString);
    }
}
