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
        boolean isStandard = file != null && InputFile.isStandard(file);
        if (file != null && !isStandard) {
            Files.write(file, bytes);
        } else if (binary || isStandard) {
            System.out.write(bytes);
            System.out.flush();
        } else {
            spec.commandLine().getOut().println(HexFormat.of().formatHex(bytes));
        }
    }
}
