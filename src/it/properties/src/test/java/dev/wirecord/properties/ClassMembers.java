package dev.wirecord.properties;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.support.Page;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/**
 * The fields and methods of class files, as in {@code shop/Order.id:()I}.
 *
 * @param constants the declarations of the compile-time constants, with their values
 * @param used the members that the code refers to
 */
record ClassMembers(Set<String> declared, Set<String> constants, Set<String> used) {

    private static final ToolProvider JAVAP = ToolProvider.findFirst("javap").orElseThrow();
    private static final Pattern MEMBER = Pattern.compile("([^\\s(]+)(?:\\(.*| = .*)?;\\R +descriptor: (\\S+)");

    /** Reads the members from the output of javap. */
    static ClassMembers of(List<Path> classFiles) {
        ClassMembers members = new ClassMembers(new HashSet<>(), new HashSet<>(), new HashSet<>());
        for (Path file : classFiles) {
            StringWriter output = new StringWriter();
            PrintWriter writer = new PrintWriter(output);
            assertEquals(
                    0, JAVAP.run(writer, writer, "-p", "-s", "-c", "-constants", file.toString()), output::toString);
            String text = output.toString();
            String owner = Page.matches("(?:class|interface) ([^\\s<]+)", text).get(0);
            MEMBER.matcher(text).results().forEach(member -> {
                String name = member.group(1).equals(owner) ? "\"<init>\"" : member.group(1);
                members.declared.add(owner.replace('.', '/') + "." + name + ":" + member.group(2));
            });
            members.constants.addAll(Page.matches("static final (.* = .*);", text));
            members.used.addAll(Page.matches("// (?:Field|Method|InterfaceMethod) (\\S+)", text));
        }
        return members;
    }
}
