package dev.wirecord.explorer.command;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What may have gone wrong between a person and a command line that fails. */
final class TypedArguments {

    /** Dashes that word processors make of one or two hyphens, before the name of an option. */
    private static final Pattern DASH =
            Pattern.compile("-?([\\p{Pd}\\u2212&&[^-]])[\\p{Pd}\\u2212]*(\\w[\\w-]*)(?:=.*)?");

    private TypedArguments() {}

    /** What to type instead; empty when nothing looks wrong. */
    static Optional<String> advice(String... arguments) {
        return Arrays.stream(arguments)
                .map(argument -> dash(argument).or(() -> argumentFile(argument)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> dash(String argument) {
        Matcher option = DASH.matcher(argument);
        if (!option.matches()) {
            return Optional.empty();
        }
        String name = option.group(2);
        return Optional.of(String.format(
                "%s begins with U+%04X, a typographic dash; use %s%s",
                argument, (int) option.group(1).charAt(0), name.length() == 1 ? "-" : "--", name));
    }

    /** picocli takes such an argument for more arguments. */
    private static Optional<String> argumentFile(String argument) {
        String name = argument.startsWith("@") ? argument.substring(1) : "";
        try {
            return !name.isEmpty() && Files.isRegularFile(Path.of(name))
                    ? Optional.of(
                            argument + " reads arguments from a file; to read its content as input, use -f " + name)
                    : Optional.empty();
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}
