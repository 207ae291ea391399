package dev.wirecord.processor.conversion;

import com.palantir.javapoet.TypeName;

/** Maps a Java type to a wire type: a type that the read and write methods handle directly. */
public interface Conversion {

    /** Returns the type that the program uses. */
    TypeName javaType();

    /** Returns the type that is read and written. */
    TypeName wireType();
}
