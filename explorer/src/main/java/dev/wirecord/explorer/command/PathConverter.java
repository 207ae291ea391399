package dev.wirecord.explorer.command;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads paths, with the tilde that shells leave as it is behind {@code --option=}. */
public final class PathConverter implements ITypeConverter<Path> {

    private static final String HOME = "~";

    @Override
    public Path convert(String text) {
        try {
            return text.startsWith(HOME) ? withHome(Path.of(text)) : Path.of(text);
        } catch (InvalidPathException e) {
            throw new TypeConversionException("invalid file name " + text + ": " + e.getReason());
        }
    }

    private static Path withHome(Path path) {
        Path first = path.getName(0);
        if (first.toString().equals(HOME)) {
            String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
            return path.getNameCount() == 1 ? Path.of(home) : Path.of(home).resolve(first.relativize(path));
        }
        if (path.getNameCount() > 1 && !Files.exists(first)) {
            throw new TypeConversionException(first + " is expanded only by a shell; use the full path");
        }
        return path;
    }
}
