package dev.wirecord.explorer.command.option;

import dev.wirecord.explorer.command.PathConverter;
import dev.wirecord.explorer.input.ForeignBytes;
import dev.wirecord.explorer.input.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/** Reads files, and standard input where none is named or the name is a hyphen. */
public final class InputFile {

    /** What stands for standard input and output. */
    static final String STANDARD = "-";

    /** More than any message and most captures have, and less than an array can hold. */
    private static final int LARGEST = 1 << 30;

    private static final int BEGINNING = 1 << 12;

    /** Neither hex nor JSON looks like a path, or like a word with a dot and the end of a file's name. */
    private static final Pattern FILE_NAME =
            Pattern.compile("\\.{0,2}/\\w[^\\s{}\\[\\]\"]*|(?=.*[g-zG-Z])[^\\s{}\\[\\]\"]*\\w\\.[a-z]\\w{1,7}");

    private InputFile() {}

    public static boolean isStandard(@Nullable Path file) {
        return file == null || file.toString().equals(STANDARD);
    }

    /** The content of a file, or of standard input where {@code file} is null or a hyphen. */
    public static byte[] read(@Nullable Path file) throws IOException {
        if (file == null || isStandard(file)) {
            return requireFit("Standard input", System.in.readNBytes(LARGEST + 1));
        }
        if (Files.isDirectory(file)) {
            throw new InputException(file + " is a folder, and no file");
        }
        if (Files.size(file) <= LARGEST) {
            return requireFit(file.toString(), Files.readAllBytes(file));
        }
        try (var in = Files.newInputStream(file)) {
            throw tooLarge(file.toString(), in.readNBytes(BEGINNING));
        }
    }

    /** The file, pipe or folder of a name; nothing when there is none. */
    static Optional<Path> find(String name) {
        try {
            Path path = new PathConverter().convert(name);
            return Files.exists(path) ? Optional.of(path) : Optional.empty();
        } catch (TypeConversionException e) {
            return Optional.empty();
        }
    }

    /** What to say when a text that cannot be read is the name of a file, perhaps with an at sign as curl has it. */
    static Optional<InputException> namedInstead(String text) {
        String name = text.startsWith("@") ? text.substring(1) : text;
        if (find(name).filter(Files::isRegularFile).isPresent()) {
            return Optional.of(new InputException(name + " is a file: read it with -f " + name));
        }
        return FILE_NAME.matcher(name).matches()
                ? Optional.of(new InputException("there is no file " + name + "; -f FILE reads one"))
                : Optional.empty();
    }

    private static byte[] requireFit(String name, byte[] content) {
        if (content.length > LARGEST) {
            throw tooLarge(name, Arrays.copyOf(content, BEGINNING));
        }
        return content;
    }

    private static InputException tooLarge(String name, byte[] beginning) {
        String looks = ForeignBytes.of(beginning)
                .map(found -> " It begins like " + found.name() + ". " + found.advice())
                .orElse("");
        return new InputException(
                name + " has more than " + LARGEST + " bytes, which is the most that is read." + looks);
    }
}
