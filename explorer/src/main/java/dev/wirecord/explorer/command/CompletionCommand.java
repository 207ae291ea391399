package dev.wirecord.explorer.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code wirecord generate-completion}: what makes shells complete the command line. */
@Command(
        name = "generate-completion",
        header = "Prints a completion script for bash and zsh.",
        descriptionHeading = "%n",
        description = "It completes commands, options, and the names of all APIs, messages, errors and releases"
                + " known when it is generated.",
        footerHeading = "%nExamples:%n",
        footer = "  source <(wirecord generate-completion)",
        mixinStandardHelpOptions = true,
        versionProvider = WirecordVersion.class)
public final class CompletionCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        // Line feeds alone, on Windows, too: shells take others for letters.
        out.print(AutoComplete.bash(spec.root().name(), spec.root().commandLine()) + "\n" + words());
        out.flush();
    }

    private static String words() {
        try (InputStream script = CompletionCommand.class.getResourceAsStream("completion.bash")) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("the script in the jar can be read", e);
        }
    }
}
