package dev.wirecord.properties;

import dev.wirecord.properties.ClassName.Location;
import java.util.Set;

/** Names the types and members of one declaration. */
interface Names {

    ClassName message();

    /** Returns a new name that a type in the location {@code from} can refer to. */
    ClassName next(Location from);

    /** Returns a new name within {@code other} or in its package. */
    ClassName near(ClassName other);

    /** Returns a name for a component or an enum constant that is not in {@code taken}, and adds it. */
    String newMember(Set<String> taken);
}
