package dev.wirecord.properties;

import java.util.List;
import java.util.stream.Stream;

/** The name and the location of a type in a generated {@link Declaration}. */
record ClassName(Location location, String packageName, List<String> simpleNames) {

    /** Where a type is declared. It may refer only to types in the same or a later location. */
    enum Location {
        MESSAGE_PACKAGE,
        OTHER_PACKAGE,
        /** A jar that is compiled separately, without the processor. */
        LIBRARY
    }

    ClassName nested(String simpleName) {
        return new ClassName(
                location,
                packageName,
                Stream.concat(simpleNames.stream(), Stream.of(simpleName)).toList());
    }

    String simpleName() {
        return simpleNames.get(simpleNames.size() - 1);
    }

    String canonicalName() {
        return qualified(".");
    }

    /** Returns the name of a class that the processor generates for this one, such as its {@code Builder}. */
    String generatedName(String suffix) {
        return qualified("_") + suffix;
    }

    Class<?> load(ClassLoader loader) {
        try {
            return loader.loadClass(qualified("$"));
        } catch (ClassNotFoundException e) {
            throw new LinkageError(canonicalName(), e);
        }
    }

    private String qualified(String separator) {
        return (packageName.isEmpty() ? "" : packageName + ".") + String.join(separator, simpleNames);
    }
}
