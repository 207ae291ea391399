package dev.wirecord.processor.incremental;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.processor.compiler.OutputFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes and deletes the class files that were generated for a message, without asking the compiler. */
final class GeneratedClasses {

    private static final String EXTENSION = ".class";

    // The name of a generated class is that of its record, with "_" after each enclosing class, and a suffix.
    private static final String NESTED = "(?:_[^$]+)?";
    private static final String SUFFIX = "(?:Codec|CodecProvider|Builder|Index)";

    private GeneratedClasses() {}

    /** Returns whether a class file is generated. The compiler cannot tell, because it may see a dependency's class instead. */
    static boolean isGenerated(Path classFile) {
        try {
            return Files.readString(classFile, ISO_8859_1).contains(WirecordGenerated.class.descriptorString());
        } catch (IOException e) {
            throw OutputFileException.reading(classFile.toString(), e);
        }
    }

    /**
     * Deletes the generated classes of a message and of the records nested in it, unless the record still has its class.
     *
     * @param message its canonical name
     * @param isKept selects the top-level classes that must stay in any case
     */
    static void delete(Path output, String message, Predicate<String> isKept) {
        // a.B.C can be in the package a.B, nested in a.B, or nested twice in the unnamed package.
        for (int start = message.lastIndexOf('.') + 1; ; start = message.lastIndexOf('.', start - 2) + 1) {
            String prefix = message.substring(0, start);
            Path directory = output.resolve(prefix.replace('.', '/'));
            if (Files.isDirectory(directory)) {
                deleteIn(directory, message.substring(start).replace('.', '_'), name -> isKept.test(prefix + name));
            }
            if (start == 0) {
                return;
            }
        }
    }

    private static void deleteIn(Path directory, String message, Predicate<String> isKept) {
        try {
            List<String> classes = classesIn(directory);
            Set<String> records =
                    classes.stream().map(GeneratedClasses::flatten).collect(Collectors.toSet());
            Pattern names = Pattern.compile("(" + Pattern.quote(message) + NESTED + ")" + SUFFIX);
            for (String name : classes) {
                Matcher generated = names.matcher(name);
                if (generated.matches()
                        && !records.contains(flatten(generated.group(1)))
                        && !isKept.test(name)
                        && isGenerated(directory.resolve(name + EXTENSION))) {
                    deleteWithNestedClasses(directory, name, classes);
                }
            }
        } catch (IOException e) {
            throw OutputFileException.writing(directory.toString(), e);
        }
    }

    private static String flatten(String binaryName) {
        return binaryName.replace('$', '_');
    }

    private static List<String> classesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(EXTENSION))
                    .map(name -> name.substring(0, name.length() - EXTENSION.length()))
                    .toList();
        }
    }

    private static void deleteWithNestedClasses(Path directory, String topLevel, List<String> classes)
            throws IOException {
        for (String name : classes) {
            if (name.equals(topLevel) || name.startsWith(topLevel + "$")) {
                Files.delete(directory.resolve(name + EXTENSION));
            }
        }
    }
}
