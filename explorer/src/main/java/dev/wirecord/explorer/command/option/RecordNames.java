package dev.wirecord.explorer.command.option;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.names.NearestNames;
import dev.wirecord.schema.MessageSchema;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Finds a message by its name or by the name of its record class. */
final class RecordNames {

    private RecordNames() {}

    /**
     * Returns the schema of the message.
     *
     * @throws ParameterException if the name is unknown or ambiguous
     */
    static MessageSchema schema(CommandLine command, CodecRegistry registry, String name) {
        // A copy that its original shadows can still be selected by its class.
        boolean isListed = registry.entries().stream().anyMatch(entry -> hasName(entry, name));
        return find(command, isListed ? registry : CodecRegistry.load(), name);
    }

    private static MessageSchema find(CommandLine command, CodecRegistry registry, String name) {
        List<CodecEntry> entries = registry.entries().stream()
                .filter(entry -> !entry.versions().isNone())
                .toList();
        List<String> classes = entries.stream()
                .filter(entry -> hasName(entry, name))
                .map(CodecEntry::recordName)
                .toList();
        if (classes.isEmpty()) {
            List<String> candidates = entries.stream()
                    .flatMap(RecordNames::names)
                    .filter(candidate -> candidate.contains(".") == name.contains("."))
                    .toList();
            String question = NearestNames.question(name, candidates);
            throw new ParameterException(
                    command,
                    "unknown message " + name + (question.isEmpty() ? "." : "; " + question)
                            + " Custom messages must be on --class-path or WIRECORD_CLASSPATH, or in --schemas.");
        }
        if (classes.size() > 1) {
            throw new ParameterException(
                    command,
                    name + " is ambiguous; use the class name "
                            + String.join(" or ", classes).replace('$', '.'));
        }
        String messageName = entries.stream()
                .filter(entry -> entry.recordName().equals(classes.get(0)))
                .findFirst()
                .orElseThrow()
                .name();
        if (entries.stream().filter(entry -> entry.name().equals(messageName)).count() == 1) {
            // A message from a schema file has no class.
            return registry.codec(messageName).schema();
        }
        try {
            // By class, because messages in different packages can have the same name.
            return registry.codec(Class.forName(
                            classes.get(0), false, Thread.currentThread().getContextClassLoader()))
                    .schema();
        } catch (ClassNotFoundException e) {
            throw new ParameterException(
                    command, "class " + classes.get(0) + " was not found; add its jar to --class-path");
        }
    }

    private static boolean hasName(CodecEntry entry, String name) {
        return names(entry).anyMatch(name.replace('$', '.')::equalsIgnoreCase);
    }

    private static Stream<String> names(CodecEntry entry) {
        String className = entry.recordName().replace('$', '.');
        return Stream.of(entry.name(), className, className.substring(className.lastIndexOf('.') + 1));
    }
}
