package dev.wirecord.json;

import dev.wirecord.json.internal.FileText;
import dev.wirecord.json.internal.JsonTextException;
import dev.wirecord.json.internal.SchemaText;
import dev.wirecord.schema.MessageSchema;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Loads schema files at run time, without generated classes: those that {@code -Awirecord.export} writes, and Kafka's
 * own. Files may be in UTF-8, or in UTF-16 with a byte order mark.
 *
 * <p>Unknown attributes are errors. So are more than 100 levels of nesting or 100,000 fields, counting a common struct
 * once per use.
 */
public final class SchemaFiles {

    private SchemaFiles() {}

    /**
     * Reads one schema file.
     *
     * @throws WirecordJsonException if the file is unreadable or malformed; it names the file and the line
     */
    public static MessageSchema read(Path file) {
        return read(file, new HashMap<>());
    }

    /**
     * Reads the {@code .json} files in a directory, sorted by file name. Subdirectories and names that start with a dot
     * are skipped.
     *
     * @throws WirecordJsonException if there is no such file, one is unreadable or malformed, or two have the same
     *     message name
     */
    public static List<MessageSchema> readDirectory(Path directory) {
        List<MessageSchema> schemas = new ArrayList<>();
        Map<String, Path> filesByMessage = new HashMap<>();
        for (Path file : list(directory)) {
            schemas.add(read(file, filesByMessage));
        }
        if (schemas.isEmpty()) {
            throw new WirecordJsonException(directory + ": the directory has no schema files (*.json)", "", null);
        }
        return List.copyOf(schemas);
    }

    private static MessageSchema read(Path file, Map<String, Path> filesByMessage) {
        try {
            String text = FileText.decode(Files.readAllBytes(file));
            MessageSchema schema = SchemaText.parse(text);
            Path other = filesByMessage.putIfAbsent(schema.name(), file);
            if (other != null) {
                throw SchemaText.errorAtName(text, "message " + schema.name() + " is already defined in " + other);
            }
            return schema;
        } catch (JsonTextException e) {
            throw new WirecordJsonException(file.toString(), e);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static List<Path> list(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(SchemaFiles::isSchemaFile)
                    .sorted(Comparator.comparing(Path::toString))
                    .toList();
        } catch (IOException e) {
            // Only some systems report this as a NotDirectoryException.
            throw unreadable(
                    directory, Files.isRegularFile(directory) ? new NotDirectoryException(directory.toString()) : e);
        }
    }

    private static boolean isSchemaFile(Path file) {
        String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
        return name.endsWith(".json") && !name.startsWith(".") && !Files.isDirectory(file);
    }

    private static WirecordJsonException unreadable(Path path, IOException cause) {
        return new WirecordJsonException(path + ": " + reason(cause), "", cause);
    }

    /** Returns the reason, which the message of these exceptions lacks. */
    private static String reason(IOException error) {
        if (error instanceof NoSuchFileException) {
            return "no such file or directory";
        }
        if (error instanceof NotDirectoryException) {
            return "not a directory";
        }
        return error instanceof AccessDeniedException ? "permission denied" : String.valueOf(error.getMessage());
    }
}
