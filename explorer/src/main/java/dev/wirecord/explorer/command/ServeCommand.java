package dev.wirecord.explorer.command;

import dev.wirecord.explorer.command.terminal.ExitCodes;
import dev.wirecord.explorer.schemafiles.LoadedMessages;
import dev.wirecord.explorer.serve.PageServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code wirecord serve}: the pages on this machine, and one that explains what is pasted into it. */
@Command(
        name = "serve",
        header = "Serves the web pages on localhost.",
        descriptionHeading = "%n",
        description = {
            "Serves the pages of \"wirecord site\". Its page for explaining bytes also accepts packets,"
                    + " log lines and JSON.",
            "",
            "It listens only on the loopback address and stores nothing. Press Ctrl-C to stop it."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  wirecord serve", "  wirecord serve --port 9000"},
        mixinStandardHelpOptions = true)
public final class ServeCommand implements Callable<Integer> {

    @Option(
            names = {"-p", "--port"},
            paramLabel = "N",
            defaultValue = "8080",
            description = "The port; 0 selects a free one. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        if (port < 0 || port > 0xffff) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--port must be between 0 and 65535, but was " + port);
        }
        try (PageServer server = PageServer.start(LoadedMessages.effective(), port)) {
            PrintWriter out = spec.commandLine().getOut();
            out.println("Open " + server.address() + " in a browser; Ctrl-C ends it.");
            if (out.checkError()) {
                return ExitCodes.WRONG;
            }
            new CountDownLatch(1).await();
            return CommandLine.ExitCode.OK;
        } catch (IOException e) {
            spec.commandLine().getErr().println("Cannot serve on port " + port + ": " + e.getMessage() + ".");
            return CommandLine.ExitCode.SOFTWARE;
        }
    }
}
