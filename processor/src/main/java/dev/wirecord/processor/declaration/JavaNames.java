package dev.wirecord.processor.declaration;

import javax.lang.model.SourceVersion;

/** Decides which names of structs can also name a class and its file. */
public final class JavaNames {

    private JavaNames() {}

    /** Returns whether a name is an identifier without control characters, which Java ignores and file systems reject. */
    public static boolean isIdentifier(String name) {
        return SourceVersion.isIdentifier(name)
                && !name.equals("_")
                && name.chars().noneMatch(Character::isISOControl);
    }
}
