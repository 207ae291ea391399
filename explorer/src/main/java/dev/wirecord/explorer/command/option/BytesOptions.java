package dev.wirecord.explorer.command.option;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.conversation.SavedConversation;
import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.InputReader;
import dev.wirecord.explorer.json.JsonSign;
import dev.wirecord.explorer.storage.StoredFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** Where a command takes its bytes from: the command line, a file, or standard input. */
public final class BytesOptions {

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    @Parameters(
            arity = "0..*",
            paramLabel = "HEX|FILE",
            description =
                    "The bytes in hex or any other form in which programs write them, or the name of a file that has"
                            + " them. What is hex is no name: for a file named cafe write -f cafe. Without them and"
                            + " without -f, or for -, standard input is read.")
    private List<String> given = List.of();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description =
                    "Read the bytes from a file. Like standard input, it holds the bytes themselves or a text of them,"
                            + " such as a dump by xxd, hexdump, od, tcpdump or Wireshark, a literal of a programming"
                            + " language, or base64.")
    private Path file;

    /** The files that the arguments name; none when they are bytes. */
    private List<Path> named;

    /** The file, where that is one of a broker's, or a folder of them. */
    public Optional<Path> stored() throws IOException {
        Path source = given.isEmpty() ? file : named().size() == 1 ? named().get(0) : null;
        return !InputFile.isStandard(source) && StoredFiles.isOne(source) ? Optional.of(source) : Optional.empty();
    }

    /** The file or standard input, where that is a conversation, which need not fit into memory. */
    public Optional<InputStream> conversation() throws IOException {
        Path source = file;
        if (!given.isEmpty() && !given.equals(List.of(InputFile.STANDARD))) {
            if (named().size() != 1) {
                return Optional.empty();
            }
            source = named().get(0);
        }
        boolean isStandard = InputFile.isStandard(source);
        if (!isStandard && Files.isDirectory(source)) {
            return Optional.empty();
        }
        InputStream in = isStandard ? new BufferedInputStream(System.in) : SavedConversation.contentOf(source);
        in.mark(SavedConversation.BEGINNING);
        byte[] beginning = in.readNBytes(SavedConversation.BEGINNING);
        in.reset();
        if (SavedConversation.isOne(beginning)) {
            return Optional.of(in);
        }
        if (isStandard) {
            // So that its beginning can be read again.
            System.setIn(in);
        } else if (!Files.isRegularFile(source)) {
            // A pipe, which can be read but once.
            System.setIn(in);
            file = Path.of(InputFile.STANDARD);
            given = List.of();
        } else {
            in.close();
        }
        return Optional.empty();
    }

    public GivenBytes read(CodecRegistry registry) throws IOException {
        List<Path> files = named();
        InputReader reader = new InputReader(registry);
        if (given.isEmpty() || given.equals(List.of(InputFile.STANDARD))) {
            return reader.content(InputFile.read(file));
        }
        if (files.isEmpty()) {
            return parse(reader, String.join("\n", given));
        }
        List<GivenBytes> contents = new ArrayList<>();
        for (Path each : files) {
            contents.add(reader.content(InputFile.read(each)));
        }
        return GivenBytes.together(contents);
    }

    /** What can be read as bytes is no name, even if a file is called so. */
    private List<Path> named() {
        if (!given.isEmpty() && file != null) {
            throw new ParameterException(spec.commandLine(), "either HEX or -f FILE, not both");
        }
        if (named == null) {
            named = isBytes(String.join("\n", given))
                    ? List.of()
                    : given.stream()
                            .map(InputFile::find)
                            .flatMap(Optional::stream)
                            .toList();
            named = named.size() == given.size() ? named : List.of();
        }
        return named;
    }

    private static boolean isBytes(String text) {
        try {
            BytesText.read(text);
            return true;
        } catch (InputException e) {
            return false;
        }
    }

    private GivenBytes parse(InputReader reader, String text) {
        try {
            GivenBytes found = reader.text(text);
            boolean isName = given.size() == 1 && InputFile.find(text).isPresent();
            return isName ? found.noted("There is a file named " + text + ", too: -f " + text + " reads it.") : found;
        } catch (InputException e) {
            if (JsonSign.isIn(text) && !isSigned(reader, text)) {
                throw new InputException("this is JSON, not hex: wirecord encode turns it into bytes");
            }
            throw given.stream()
                    .map(InputFile::namedInstead)
                    .flatMap(Optional::stream)
                    .findFirst()
                    .orElse(e);
        }
    }

    /** Whether a text is of a form that JSON is like, such as a list of numbers, and has a mistake. */
    private static boolean isSigned(InputReader reader, String text) {
        try {
            return reader.signed(text).isPresent();
        } catch (InputException e) {
            return true;
        }
    }
}
