package dev.wirecord.properties;

import static dev.wirecord.properties.Scalar.pick;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Draws the names for one compilation, mostly from those that generated code uses too. */
final class AwkwardNames {

    private static final List<String> VARIABLES = words("""
            in out at value version message e i wire element elements entry key keys values original other order
            index length left tag end start array size count known unknown few decimal struct hasValue wireValue
            setStart setBounds
            """);

    private static final List<String> CLASSES = words("""
            Object Record String Integer Long Float Double Override Comparable RuntimeException SuppressWarnings
            IllegalArgumentException Enum Class List Map Set Entry Optional Objects ArrayList Collections UUID Instant
            Duration LocalDate ZoneId BigDecimal Input Output Key Conversions ListIndex MessageCodec Versions
            TaggedFields FieldSchema Generated Decimal DecimalStruct Value ValueEntry ValueArray Array Version0
            Default Encode DecodeValue With HasValue WireValue Url URL Foo_Bar FooBar A$B $ _Part Größe 支払 INSTANCE
            ENTRIES DEFAULT_VALUE SetStart OpenEnum TimeConversions ZonedDateTime ArrayWriter
            """);

    private static final List<String> METHODS = words("""
            build from of first all find equals change compare compareTo name schema read write withVersion valueToWire
            defaultValue initialValue java dev record var yield order_id has_value a$b _x größe
            """);

    private static final List<String> COMPONENTS = Stream.of(VARIABLES, VARIABLES, METHODS, METHODS, CLASSES)
            .flatMap(List::stream)
            .toList();

    private final Random random;
    private final List<String> packageRoots;
    private final List<String> typeNames = new ArrayList<>(CLASSES);
    private final Set<String> packages = new HashSet<>();

    AwkwardNames(Random random) {
        this.random = random;
        // A type would obscure a package of the same name in the declarations themselves.
        List<String> shuffled = new ArrayList<>(VARIABLES);
        Collections.shuffle(shuffled, random);
        packageRoots = List.copyOf(shuffled.subList(0, shuffled.size() / 2));
        typeNames.addAll(shuffled.subList(shuffled.size() / 2, shuffled.size()));
    }

    /** Returns a package that has not been returned before. */
    String newPackage() {
        String name = pick(random, packageRoots);
        while (!packages.add(name)) {
            name += "." + pick(random, packageRoots);
        }
        return name;
    }

    /** Returns a type name and adds it to {@code taken}. The records of a message must differ in more than case. */
    String newType(Set<String> taken) {
        String name = pick(random, typeNames);
        // A record named ListIndex would take the place of the generated index of a record named List.
        while (!taken.add(name.toLowerCase(Locale.ROOT).replaceFirst("(index|codec)$", ""))) {
            name += pick(random, CLASSES);
        }
        return name;
    }

    /** Returns a name for a component or an enum constant, and adds it to {@code taken}. */
    String newMember(Set<String> taken) {
        String name = pick(random, COMPONENTS);
        while (!taken.add(name)) {
            name += "Value";
        }
        return name;
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+", -1));
    }
}
