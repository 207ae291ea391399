package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Struct;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints a struct as a class. The order of its fields and parameters, their access and those that it inherits are random,
 * and change with every edit of the struct. Tests create and read instances with the methods {@link #CREATE} and
 * {@link #COMPONENTS}, in the order of the record.
 */
final class ClassSource {

    static final String CREATE = "create$";
    static final String COMPONENTS = "components$";

    private enum Access {
        SETTER,
        FIELD,
        CONSTRUCTOR
    }

    private record Member(String annotated, String type, String name, Access access, boolean isInherited) {

        String read() {
            return access == Access.FIELD
                    ? name
                    : access == Access.SETTER ? "get" + capitalized(name) + "()" : name + "()";
        }

        private String annotated(String modifiers) {
            return modifiers + " " + annotated;
        }

        String source() {
            return switch (access) {
                case FIELD -> annotated("public") + ";\n";
                case CONSTRUCTOR ->
                    "%s;\npublic %s %s { return this.%s; }\n".formatted(annotated("private final"), type, read(), name);
                case SETTER ->
                    "%1$s;\npublic %2$s %3$s { return this.%4$s; }\npublic void set%5$s(%2$s %4$s) { this.%4$s = %4$s; }\n"
                            .formatted(annotated("private"), type, read(), name, capitalized(name));
            };
        }
    }

    private final Struct struct;
    private final Set<String> typeNames;
    private final List<Member> members = new ArrayList<>();
    private final List<Member> shuffled;

    /** Creates the source; a field with one of the {@code typeNames} is private, because it could obscure that type. */
    ClassSource(Struct struct, Set<String> typeNames) {
        this.typeNames = typeNames;
        this.struct = struct;
        Random random = new Random(struct.allFields().stream()
                .map(field -> FieldSource.of(field, true))
                .toList()
                .hashCode());
        boolean inherits = random.nextBoolean();
        for (Field field : struct.fields()) {
            add(FieldSource.of(field, true), FieldSource.type(field.type()), field.component(), inherits, random);
        }
        if (struct.keepsUnknownTags()) {
            String type = "dev.wirecord.type.TaggedFields";
            add(type + " " + Struct.UNKNOWN_TAGS, type, Struct.UNKNOWN_TAGS, inherits, random);
        }
        shuffled = new ArrayList<>(members);
        Collections.shuffle(shuffled, random);
    }

    private void add(String annotated, String type, String name, boolean inherits, Random random) {
        Access access = Scalar.pick(random, List.of(Access.values()));
        boolean hasOwnProperty = name.matches("[a-z][A-Za-z0-9]*") && !name.matches("(is|get|set).*");
        Access possible = typeNames.contains(name) ? Access.CONSTRUCTOR : hasOwnProperty ? access : Access.FIELD;
        members.add(new Member(
                annotated, type, name, possible, inherits && possible != Access.CONSTRUCTOR && random.nextBoolean()));
    }

    static String capitalized(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    /** Returns the declaration up to its interfaces. */
    String header() {
        return "public %sclass %s%s"
                .formatted(
                        struct.name().simpleNames().size() > 1 ? "static " : "",
                        struct.name().simpleName(),
                        superclass().isEmpty() ? "" : " extends " + superclassName());
    }

    /** Returns the top-level class with the inherited fields, or nothing if there are none. */
    String superclass() {
        String inherited = join(shuffled.stream().filter(Member::isInherited), Member::source, "");
        return inherited.isEmpty() ? "" : "abstract class " + superclassName() + " {\n" + inherited.indent(4) + "}\n";
    }

    private String superclassName() {
        return String.join("$", struct.name().simpleNames()) + "$Base";
    }

    String body() {
        List<Member> parameters = shuffled.stream()
                .filter(member -> member.access == Access.CONSTRUCTOR)
                .toList();
        String assignments = join(
                members.stream().filter(member -> member.access != Access.CONSTRUCTOR),
                member -> (member.access == Access.FIELD ? "made$.%1$s = %1$s; " : "made$.set%2$s(%1$s); ")
                        .formatted(member.name, capitalized(member.name)),
                "");
        return join(shuffled.stream().filter(member -> !member.isInherited), Member::source, "")
                + """
                public %1$s(%2$s) { %3$s}
                public static %4$s %5$s(%6$s) { var made$ = new %4$s(%7$s); %8$sreturn made$; }
                public java.lang.Object[] %9$s() { return new java.lang.Object[] {%10$s}; }
                @java.lang.Override public boolean equals(java.lang.Object other$) {
                    return other$ instanceof %4$s that$ && asList(%9$s()).equals(asList(that$.%9$s()));
                }
                @java.lang.Override public int hashCode() { return asList(%9$s()).hashCode(); }
                """.formatted(
                                struct.name().simpleName(),
                                join(parameters.stream(), member -> member.type + " " + member.name, ", "),
                                join(parameters.stream(), member -> "this.%1$s = %1$s; ".formatted(member.name), ""),
                                struct.name().canonicalName(),
                                CREATE,
                                join(members.stream(), member -> member.type + " " + member.name, ", "),
                                join(parameters.stream(), Member::name, ", "),
                                assignments,
                                COMPONENTS,
                                join(members.stream(), member -> "this." + member.read(), ", "));
    }

    private static String join(Stream<Member> members, Function<Member, String> text, String separator) {
        return members.map(text).collect(Collectors.joining(separator));
    }
}
