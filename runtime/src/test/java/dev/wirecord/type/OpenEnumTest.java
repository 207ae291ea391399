package dev.wirecord.type;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Covers instances in which a generator of test data, such as Instancio, has filled several fields by reflection. */
class OpenEnumTest {

    private enum Status {
        NEW,
        PAID
    }

    private static final List<OpenEnum<Status>> ASCENDING = List.of(
            OpenEnum.of(Status.NEW),
            OpenEnum.of(Status.PAID),
            OpenEnum.unknown(0),
            OpenEnum.unknown(5949),
            OpenEnum.unknown("A"),
            OpenEnum.unknown("M"),
            OpenEnum.unknown("Z"));

    @Test
    void aConstantHidesTheNameAndTheCode() throws Exception {
        OpenEnum<Status> generated = OpenEnum.of(Status.PAID);
        set(generated, "name", "M");
        set(generated, "code", 5949);

        assertBehavesLike(OpenEnum.of(Status.PAID), generated);
    }

    @Test
    void aNameHidesTheCode() throws Exception {
        OpenEnum<Status> generated = OpenEnum.unknown("M");
        set(generated, "code", 5949);

        assertBehavesLike(OpenEnum.unknown("M"), generated);
    }

    @Test
    void differentValuesAreUnequalAndOrdered() {
        for (int i = 0; i < ASCENDING.size(); i++) {
            for (int j = 0; j < ASCENDING.size(); j++) {
                assertEquals(i == j, ASCENDING.get(i).equals(ASCENDING.get(j)));
                assertEquals(Integer.signum(i - j), order(ASCENDING.get(i), ASCENDING.get(j)));
            }
        }
        assertNotEquals(OpenEnum.of(Status.NEW), (Object) OpenEnum.of(Thread.State.NEW));
    }

    @Test
    void aValidInstanceIsItsOwnSerializedForm() throws Exception {
        for (OpenEnum<Status> value : ASCENDING) {
            assertSame(value, writeReplace(value));
        }
    }

    /** Hessian calls {@code writeReplace} on each replacement in turn, until one returns itself. */
    private static void assertReplacementEnds(OpenEnum<?> value) throws ReflectiveOperationException {
        Object replacement = writeReplace(value);
        assertSame(replacement, writeReplace(replacement));
    }

    private static Object writeReplace(Object value) throws ReflectiveOperationException {
        Method method = OpenEnum.class.getDeclaredMethod("writeReplace");
        method.setAccessible(true);
        return method.invoke(value);
    }

    private static void assertBehavesLike(OpenEnum<Status> expected, OpenEnum<Status> generated) throws Exception {
        assertEquals(expected.toString(), generated.toString());
        assertEquals(expected.hashCode(), generated.hashCode());
        assertEquals(expected.unknownName(), generated.unknownName());
        assertEquals(expected.unknownCode(), generated.unknownCode());
        for (OpenEnum<Status> other : ASCENDING) {
            assertEquals(expected.equals(other), generated.equals(other), other::toString);
            assertEquals(other.equals(expected), other.equals(generated), other::toString);
            assertEquals(order(expected, other), order(generated, other), other::toString);
            assertEquals(order(other, expected), order(other, generated), other::toString);
        }
        assertEquals(expected, serializedCopy(generated));
        assertReplacementEnds(generated);
    }

    private static int order(OpenEnum<Status> left, OpenEnum<Status> right) {
        return Integer.signum(left.compareTo(right));
    }

    private static Object serializedCopy(Object value) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        }
        return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    }

    private static void set(OpenEnum<?> target, String name, Object value) throws ReflectiveOperationException {
        Field field = OpenEnum.class.getDeclaredField(name);
        field.setAccessible(true);
        field.set(target, value);
    }
}
