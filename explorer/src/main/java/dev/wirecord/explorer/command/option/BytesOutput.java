package dev.wirecord.explorer.command.option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** Where bytes go, and whether as they are or in hex. */
public final class BytesOutput {

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write raw bytes to a file, or to standard output for -.")
    private Path file;

    @Option(names = "--binary", description = "Write raw bytes to standard output.")
    private boolean binary;

    public void write(byte[] bytes) throws IOException {
        if (isRaw()) {
            writeRaw(bytes);
        } else {
            spec.commandLine().getOut().println(HexFormat.of().formatHex(bytes));
        }
    }

    void writeRaw(byte[] bytes) throws IOException {
        if (isStandard()) {
            System.out.write(bytes);
            System.out.flush();
        } else {
            Files.write(file, bytes);
        }
    }

    boolean isRaw() {
        return binary || file != null;
    }

    boolean isStandard() {
        return InputFile.isStandard(file);
    }
}
