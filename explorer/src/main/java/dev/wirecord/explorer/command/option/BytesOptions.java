package dev.wirecord.explorer.command.option;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.RecordingReader;
import dev.wirecord.explorer.conversation.SavedConversation;
import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.FileArgument;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.InputReader;
import dev.wirecord.explorer.json.JsonSign;
import dev.wirecord.explorer.storage.StoredFiles;
import dev.wirecord.explorer.values.ValueSplitter;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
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
                    "The bytes in hex or another text form, or file names. Valid hex is never taken as a file name: for a file named cafe, use -f cafe. Without arguments and -f, or for -, standard input is read.")
    private List<String> given = List.of();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description =
                    "Read a file: raw bytes, base64, a byte literal, or a dump by xxd, hexdump, od, tcpdump or Wireshark. Repeatable.")
    private List<Path> files = List.of();

    /** The files that the arguments name; none when they are bytes. */
    private List<Path> named;

    /** Returns the input if it is a broker's file or a directory. */
    public Optional<Path> stored() throws IOException {
        List<Path> paths = paths();
        return paths.size() == 1 && !InputFile.isStandard(paths.get(0)) && StoredFiles.isOne(paths.get(0))
                ? Optional.of(paths.get(0))
                : Optional.empty();
    }

    /** Returns the input if it is a capture or recording, which is streamed. */
    public Optional<TrafficInput> traffic() throws IOException {
        List<Path> paths = paths();
        if (paths.size() != 1) {
            return rotated(paths);
        }
        Path source = paths.get(0);
        boolean isStandard = InputFile.isStandard(source);
        if (!isStandard && Files.isDirectory(source)) {
            return Optional.empty();
        }
        InputStream in = isStandard ? new BufferedInputStream(System.in) : SavedConversation.contentOf(source);
        if (SavedConversation.isOne(SavedConversation.peek(in))) {
            return Optional.of(new TrafficInput(in));
        }
        if (isStandard) {
            // So that its beginning can be read again.
            System.setIn(in);
        } else if (!Files.isRegularFile(source)) {
            // A pipe, which can be read but once.
            System.setIn(in);
            files = List.of();
            given = List.of();
        } else {
            in.close();
        }
        return Optional.empty();
    }

    /** Returns several captures as one input. Empty files are allowed among them, because tcpdump may just have rotated. */
    private static Optional<TrafficInput> rotated(List<Path> paths) throws IOException {
        List<Path> captures = new ArrayList<>();
        List<Path> others = new ArrayList<>();
        boolean hasTraffic = false;
        for (Path path : paths) {
            if (!Files.isRegularFile(path)) {
                others.add(path);
                continue;
            }
            try (InputStream in = SavedConversation.contentOf(path)) {
                byte[] beginning = SavedConversation.peek(in);
                boolean isTraffic = SavedConversation.isOne(beginning);
                hasTraffic |= isTraffic;
                if (isTraffic && !RecordingReader.isRecording(beginning)) {
                    captures.add(path);
                } else if (beginning.length > 0) {
                    others.add(path);
                }
            }
        }
        if (hasTraffic && !others.isEmpty()) {
            throw new InputException("only pcap and pcapng files can be read as one capture, but " + others.get(0)
                    + (Files.exists(others.get(0)) ? " is not one; explain it separately" : " does not exist"));
        }
        return hasTraffic ? Optional.of(new TrafficInput(captures)) : Optional.empty();
    }

    /** Returns the files to read, with a hyphen for standard input; none if the arguments are bytes. */
    List<Path> paths() {
        List<Path> arguments = named();
        if (!given.isEmpty() && !given.equals(List.of(InputFile.STANDARD))) {
            return arguments;
        }
        return files.isEmpty() ? List.of(Path.of(InputFile.STANDARD)) : files;
    }

    public GivenBytes read(CodecRegistry registry) throws IOException {
        List<Path> paths = paths();
        InputReader reader = new InputReader(registry);
        if (paths.isEmpty()) {
            return parse(reader, String.join("\n", given));
        }
        if (paths.size() == 1 && (given.isEmpty() || InputFile.isStandard(paths.get(0)))) {
            return reader.content(InputFile.read(paths.get(0)));
        }
        List<GivenBytes> contents = new ArrayList<>();
        for (Path each : paths) {
            contents.add(reader.content(InputFile.read(each)));
        }
        return GivenBytes.together(contents);
    }

    /** Reads record values. Raw ones bypass the detection of text and packets, which their content could trigger. */
    public GivenBytes readValues(CodecRegistry registry) throws IOException {
        List<Path> paths = paths();
        if (paths.isEmpty()) {
            return read(registry);
        }
        if (paths.size() > 1) {
            throw new ParameterException(spec.commandLine(), "--prefixed reads one file, but got " + paths.size());
        }
        byte[] content = InputFile.read(paths.get(0));
        return ValueSplitter.isRaw(content) ? GivenBytes.raw(content) : new InputReader(registry).content(content);
    }

    /** Opens the one file or standard input, for raw bytes that are streamed. */
    public InputStream open() throws IOException {
        List<Path> paths = paths();
        if (paths.size() != 1) {
            throw new ParameterException(spec.commandLine(), "--sized reads raw bytes from one file or standard input");
        }
        if (InputFile.isStandard(paths.get(0))) {
            return System.in;
        }
        FileArgument.requireNotDirectory(paths.get(0));
        if (Files.notExists(paths.get(0))) {
            throw new NoSuchFileException(paths.get(0).toString());
        }
        // The stream of Files.newInputStream seeks, which fails on a named pipe.
        return new BufferedInputStream(new FileInputStream(paths.get(0).toFile()));
    }

    /** What can be read as bytes is no name, even if a file is called so. */
    private List<Path> named() {
        if (!given.isEmpty() && !files.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "specify either HEX or -f FILE, not both");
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
