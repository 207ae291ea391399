package dev.wirecord.explorer.command.option;

import dev.wirecord.explorer.input.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Secrets come from files or the environment, as everybody on the machine can read a command's arguments. */
final class Secret {

    private Secret() {}

    /**
     * Reads a secret.
     *
     * @param file the file that has it, alone and perhaps with a line feed behind it; null where none is given
     * @param variable the environment variable that has it otherwise
     * @return the secret, or null where there is none
     */
    static @Nullable String read(@Nullable Path file, String variable) throws IOException {
        return file == null
                ? System.getenv(variable)
                : SavedText.of(InputFile.read(file)).replaceFirst("\\R\\z", "");
    }
}
