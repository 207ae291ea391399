package dev.wirecord.type;

import java.io.InvalidObjectException;
import java.io.Serializable;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * An enum constant, or a code or name that this program does not know. It has the same encoding as the enum, and writes an
 * unknown value back unchanged, so a program can forward what a newer one wrote. Immutable and thread-safe.
 *
 * <p>Constants sort in their natural order, followed by unknown codes and then unknown names.
 *
 * @param <E> the enum
 */
public final class OpenEnum<E extends Enum<E>> implements Comparable<OpenEnum<E>>, Serializable {

    private static final long serialVersionUID = 1L;

    private final @Nullable E constant;
    private final @Nullable String name;
    private final int code;

    @SuppressWarnings("unused") // Kryo calls it, and then sets the fields.
    private OpenEnum() {
        this(null, null, 0);
    }

    private OpenEnum(@Nullable E constant, @Nullable String name, int code) {
        this.constant = constant;
        this.name = name;
        this.code = code;
    }

    /** Wraps a constant. */
    public static <E extends Enum<E>> OpenEnum<E> of(E constant) {
        return new OpenEnum<>(Objects.requireNonNull(constant, "constant must not be null"), null, 0);
    }

    /** Creates an unknown value of an enum with codes. It is not checked against the constants. */
    public static <E extends Enum<E>> OpenEnum<E> unknown(int code) {
        return new OpenEnum<E>(null, null, code);
    }

    /** Creates an unknown value of an enum that is encoded by name. It is not checked against the constants. */
    public static <E extends Enum<E>> OpenEnum<E> unknown(String name) {
        return new OpenEnum<E>(null, Objects.requireNonNull(name, "name must not be null"), 0);
    }

    /** Returns whether this is a constant. */
    public boolean isKnown() {
        return constant != null;
    }

    /** Returns the constant; empty for an unknown value. */
    public Optional<E> constant() {
        return Optional.ofNullable(constant);
    }

    /** Returns the unknown code; empty for a constant or an unknown name. */
    public OptionalInt unknownCode() {
        return constant == null && name == null ? OptionalInt.of(code) : OptionalInt.empty();
    }

    /** Returns the unknown name; empty for a constant or an unknown code. */
    public Optional<String> unknownName() {
        return Optional.ofNullable(name);
    }

    @Override
    public int compareTo(OpenEnum<E> other) {
        if (constant != null && other.constant != null) {
            return constant.compareTo(other.constant);
        }
        if (name != null && other.name != null) {
            return name.compareTo(other.name);
        }
        return rank() == other.rank() ? Integer.compare(code, other.code) : rank() - other.rank();
    }

    private int rank() {
        return constant != null ? 0 : name == null ? 1 : 2;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OpenEnum<?> that
                && Objects.equals(constant, that.constant)
                && Objects.equals(name, that.name)
                && code == that.code;
    }

    /** Returns a hash code that, unlike an enum's own, is the same in every JVM. */
    @Override
    public int hashCode() {
        return constant != null ? constant.name().hashCode() : name != null ? name.hashCode() : code;
    }

    /** Returns the constant's text, or the unknown value as in {@code unknown(7)}. */
    @Override
    public String toString() {
        return constant != null ? constant.toString() : "unknown(" + (name != null ? name : code) + ")";
    }

    private Object readResolve() throws InvalidObjectException {
        if ((constant != null ? 1 : 0) + (name != null ? 1 : 0) + (code != 0 ? 1 : 0) > 1) {
            throw new InvalidObjectException("an OpenEnum must have only one of a constant, a name and a code");
        }
        return this;
    }
}
