package dev.wirecord.properties;

import dev.wirecord.properties.ClassName.Location;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Names the types of one declaration, and spreads them over its message, its packages and a library. */
final class RandomClassNames implements Names {

    private final Random random;
    private final AwkwardNames names;
    private final Map<Location, String> packages = new EnumMap<>(Location.class);
    private final Set<String> taken = new HashSet<>();
    private final ClassName message;

    RandomClassNames(Random random, AwkwardNames names, boolean inUnnamedPackage, String messageSuffix) {
        this.random = random;
        this.names = names;
        for (Location location : Location.values()) {
            packages.put(location, names.newPackage());
        }
        if (inUnnamedPackage) {
            packages.put(Location.MESSAGE_PACKAGE, "");
            // Such a class cannot be qualified, so the codec's public field obscures it. That is a processor error.
            taken.add("instance");
        }
        message = topLevel(Location.MESSAGE_PACKAGE, names.newType(taken) + messageSuffix);
    }

    @Override
    public ClassName message() {
        return message;
    }

    @Override
    public ClassName next(Location from) {
        Location location = Scalar.pick(random, List.of(from, from, from, Location.OTHER_PACKAGE, Location.LIBRARY));
        location = location.compareTo(from) < 0 ? from : location;
        return location == Location.MESSAGE_PACKAGE ? near(message) : topLevel(location, names.newType(taken));
    }

    @Override
    public ClassName near(ClassName other) {
        String name = names.newType(taken);
        return random.nextBoolean() ? other.nested(name) : topLevel(other.location(), name);
    }

    @Override
    public String newMember(Set<String> members) {
        return names.newMember(members);
    }

    private ClassName topLevel(Location location, String name) {
        return new ClassName(location, packages.get(location), List.of(name));
    }
}
