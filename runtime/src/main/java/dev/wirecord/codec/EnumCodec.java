package dev.wirecord.codec;

import dev.wirecord.io.EnumNames;
import dev.wirecord.io.Input;
import dev.wirecord.io.Output;
import dev.wirecord.logical.Placeholders;
import dev.wirecord.type.OpenEnum;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the constants of an enum that is encoded by name, as compact strings. Generated code uses this class;
 * programs do not need it. Thread-safe.
 *
 * @param <E> the enum
 */
@SuppressWarnings("exports") // callers do not need JSpecify
public final class EnumCodec<E extends Enum<E>> {

    private final Class<E> type;
    private final @Nullable String fallbackName;
    private final EnumNames names;
    private final String[] texts;

    /** The stored names that differ from the constants' own, by the latter. */
    private final Map<String, String> storedNames;

    // Created on first use, because the constructor of a constant may load the codec. All of its fields are final, so a
    // race only creates it twice.
    private @Nullable Constants constants;

    /** The constants that the enum has at run time. Its jar may be newer or older than the codec. */
    private final class Constants {
        /** The position of each constant's name, or -1 for one that cannot be written. */
        final int[] indexByOrdinal;

        final @Nullable E[] byIndex;
        final @Nullable OpenEnum<E>[] openByIndex;
        final @Nullable E fallback;

        @SuppressWarnings({"unchecked", "rawtypes"}) // Java cannot create an array of a generic type.
        Constants() {
            E[] all = Objects.requireNonNull(type.getEnumConstants());
            indexByOrdinal = new int[all.length];
            byIndex = (E[]) new Enum[texts.length];
            openByIndex = new OpenEnum[texts.length];
            E unknown = null;
            for (int ordinal = 0; ordinal < all.length; ordinal++) {
                E constant = all[ordinal];
                int index = indexOfConstant(constant.name());
                indexByOrdinal[ordinal] = index;
                if (index >= 0) {
                    byIndex[index] = constant;
                    openByIndex[index] = OpenEnum.of(constant);
                } else if (constant.name().equals(fallbackName)) {
                    unknown = constant;
                }
            }
            fallback = unknown;
        }
    }

    private EnumCodec(Class<E> type, @Nullable String fallbackName, String[] lists, Map<String, String> storedNames) {
        this.storedNames = storedNames;
        this.type = type;
        this.fallbackName = fallbackName;
        this.texts = String.join(",", lists).split(",", -1);
        // Interned like the names of constants, so that a lookup needs no comparison of characters.
        for (int i = 0; i < texts.length; i++) {
            texts[i] = texts[i].intern();
        }
        this.names = EnumNames.of(texts);
    }

    /**
     * Creates the codec of an enum, without initializing the enum's class.
     *
     * @param fallback the name of the {@code @KafkaUnknown} constant, or null
     * @param lists comma-separated lists of the names that can be written
     */
    public static <E extends Enum<E>> EnumCodec<E> of(Class<E> type, @Nullable String fallback, String... lists) {
        return new EnumCodec<>(type, fallback, lists, Map.of());
    }

    /**
     * Returns a codec that stores some constants under other names.
     *
     * @param lists comma-separated lists of {@code CONSTANT=STORED_NAME}
     */
    public EnumCodec<E> withStoredNames(String... lists) {
        Map<String, String> stored = new HashMap<>();
        for (String pair : String.join(",", lists).split(",", -1)) {
            int separator = pair.indexOf('=');
            stored.put(pair.substring(0, separator), pair.substring(separator + 1));
        }
        return new EnumCodec<>(type, fallbackName, texts, stored);
    }

    private int indexOfConstant(String name) {
        // A constant that is newer than the codec must not take the stored name of another one.
        boolean isTaken = !storedNames.containsKey(name) && storedNames.containsValue(name);
        return isTaken ? -1 : names.indexOf(storedNames.getOrDefault(name, name));
    }

    private Constants constants() {
        Constants known = constants;
        if (known == null) {
            known = new Constants();
            constants = known;
        }
        return known;
    }

    /** Reads a constant. */
    public E read(Input in) {
        int index = names.tryReadIndex(in);
        return index >= 0 ? constant(index) : fromName(in.readCompactString());
    }

    /** Reads a constant, or null. */
    public @Nullable E readNullable(Input in) {
        int index = names.tryReadIndex(in);
        if (index >= 0) {
            return constant(index);
        }
        String name = in.readCompactNullableString();
        return name == null ? null : fromName(name);
    }

    /** Reads a constant or an unknown name. */
    public OpenEnum<E> readOpen(Input in) {
        int index = names.tryReadIndex(in);
        return index >= 0 ? open(index) : openFromName(in.readCompactString());
    }

    /** Reads a constant, an unknown name, or null. */
    public @Nullable OpenEnum<E> readNullableOpen(Input in) {
        int index = names.tryReadIndex(in);
        if (index >= 0) {
            return open(index);
        }
        String name = in.readCompactNullableString();
        return name == null ? null : openFromName(name);
    }

    /** Returns the constant with a name, or else the fallback; rejects the name if there is none. */
    public E fromName(String name) {
        int index = names.indexOf(name);
        return index >= 0 ? constant(index) : fallback(name);
    }

    /** Returns the constant with a name, or else the name as an unknown value. */
    public OpenEnum<E> openFromName(String name) {
        int index = names.indexOf(name);
        return index >= 0 ? open(index) : OpenEnum.unknown(name);
    }

    private E constant(int index) {
        E constant = constants().byIndex[index];
        return constant != null ? constant : fallback(texts[index]);
    }

    private OpenEnum<E> open(int index) {
        OpenEnum<E> open = constants().openByIndex[index];
        return open != null ? open : OpenEnum.unknown(texts[index]);
    }

    private E fallback(String name) {
        E fallback = constants().fallback;
        if (fallback == null) {
            throw ConversionException.atPosition(Conversions.unknownConstant(type.getSimpleName(), name));
        }
        return fallback;
    }

    /** Writes a constant or null, and returns the index after it. */
    public int put(Output out, int at, @Nullable E value) {
        if (value == null) {
            return out.putCompactLength(at, -1);
        }
        int index = indexOf(value);
        return index >= 0 ? names.putByIndex(out, at, index) : out.putCompactString(at, toName(value));
    }

    /** Writes a constant, an unknown name or null, and returns the index after it. */
    public int put(Output out, int at, @Nullable OpenEnum<E> value) {
        if (value == null) {
            return out.putCompactLength(at, -1);
        }
        int index = value.isKnown() ? indexOf(value.constant().orElseThrow()) : -1;
        return index >= 0 ? names.putByIndex(out, at, index) : out.putCompactString(at, toName(value));
    }

    /** Writes a constant as a tagged field, or nothing for null, and returns the index after it. */
    public int putTagged(Output out, int at, int tag, @Nullable E value) {
        if (value == null) {
            return at;
        }
        int start = out.beginTaggedField(at, tag);
        return out.endTaggedField(start, put(out, start, value));
    }

    /** Writes a constant or an unknown name as a tagged field, or nothing for null, and returns the index after it. */
    public int putTagged(Output out, int at, int tag, @Nullable OpenEnum<E> value) {
        if (value == null) {
            return at;
        }
        int start = out.beginTaggedField(at, tag);
        return out.endTaggedField(start, put(out, start, value));
    }

    /** Returns the name of a constant, and rejects one that this codec could not read. */
    public String toName(E value) {
        int index = indexOf(value);
        if (index >= 0) {
            return texts[index];
        }
        if (value == constants().fallback && Placeholders.areAllowed()) {
            return Placeholders.NAME;
        }
        throw cannotWrite(value);
    }

    /** Returns the name of a constant or an unknown value, and rejects a constant that this codec could not read. */
    public String toName(OpenEnum<E> value) {
        if (!value.isKnown()) {
            try {
                return Conversions.unknownName(value);
            } catch (IllegalArgumentException e) {
                throw ConversionException.atPosition(e);
            }
        }
        E constant = value.constant().orElseThrow();
        int index = indexOf(constant);
        if (index < 0) {
            throw cannotWrite(constant);
        }
        return texts[index];
    }

    @SuppressWarnings("EnumOrdinal") // The table is built from the enum at run time.
    private int indexOf(E value) {
        return constants().indexByOrdinal[value.ordinal()];
    }

    // An enum from another jar can gain constants that this codec could not read, and that the lock has not seen.
    private RuntimeException cannotWrite(E value) {
        return ConversionException.atPosition(new IllegalArgumentException(type.getSimpleName() + "." + value.name()
                + " cannot be written: it is the fallback for unknown names, or newer than the codec"));
    }
}
