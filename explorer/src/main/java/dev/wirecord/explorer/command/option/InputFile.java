package dev.wirecord.explorer.command.option;

import dev.wirecord.explorer.command.PathConverter;
import dev.wirecord.explorer.input.FileArgument;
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

/** Reads input files, or standard input if the name is absent or a hyphen. */
public final class InputFile {

    /** The name for standard input and output. */
    static final String STANDARD = "-";

    /** Larger than any message, and small enough for an array. Captures are streamed and have no limit. */
    private static final int MAX_BYTES = 1 << 30;

    private static final int BEGINNING = 1 << 12;

    /** Matches a path or a name with an extension, but neither hex nor JSON. */
    private static final Pattern FILE_NAME =
            Pattern.compile("\\.{0,2}/\\w[^\\s{}\\[\\]\"]*|(?=.*[g-zG-Z])[^\\s{}\\[\\]\"]*\\w\\.[a-z]\\w{1,7}");

    private InputFile() {}

    public static boolean isStandard(@Nullable Path file) {
        return file == null || file.toString().equals(STANDARD);
    }

    /** Returns the content of a file, or of standard input if {@code file} is null or a hyphen. */
    public static byte[] read(@Nullable Path file) throws IOException {
        if (file == null || isStandard(file)) {
            return requireFit("Standard input", System.in.readNBytes(MAX_BYTES + 1));
        }
        FileArgument.requireNotDirectory(file);
        if (Files.size(file) <= MAX_BYTES) {
            return requireFit(file.toString(), Files.readAllBytes(file));
        }
        try (var in = Files.newInputStream(file)) {
            throw tooLarge(file.toString(), in.readNBytes(BEGINNING));
        }
    }

    /** Returns the file, pipe or directory with this name, if it exists. */
    static Optional<Path> find(String name) {
        try {
            Path path = new PathConverter().convert(name);
            return Files.exists(path) ? Optional.of(path) : Optional.empty();
        } catch (TypeConversionException e) {
            return Optional.empty();
        }
    }

    /** Returns the error for an unreadable argument that looks like a file name, with or without curl's at sign. */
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
        if (content.length > MAX_BYTES) {
            throw tooLarge(name, Arrays.copyOf(content, BEGINNING));
        }
        return content;
    }

    private static InputException tooLarge(String name, byte[] beginning) {
        String looks = ForeignBytes.of(beginning)
                .map(found -> " It begins like " + found.name() + ". " + found.advice())
                .orElse("");
        return new InputException(name + " exceeds the limit of " + MAX_BYTES + " bytes." + looks);
    }
}
