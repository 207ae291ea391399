package dev.wirecord.explorer.command.option;

import dev.wirecord.explorer.input.ChosenMessage;
import dev.wirecord.explorer.names.VersionNames;
import dev.wirecord.schema.MessageType;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Which message a command makes, in which version. */
public final class TargetOptions {

    @Parameters(
            index = "0",
            paramLabel = "NAME|KEY",
            completionCandidates = Candidates.Messages.class,
            description = "An API name or key, or a message name, ignoring case.")
    private String name;

    @Option(
            names = {"-v", "--version"},
            paramLabel = "N",
            completionCandidates = Candidates.Versions.class,
            description = "The version; the latest by default.")
    private String version;

    @Option(
            names = {"-r", "--response"},
            description = "Use the API's response instead of its request.")
    private boolean response;

    /** Returns the text of {@code --version}, or null without the option. */
    public String version() {
        return version;
    }

    /** What the options say; a version that Kafka 4 dropped is one of another registry. */
    public ChosenMessage chosen() {
        return new ChosenMessage(
                name,
                response ? MessageType.RESPONSE : MessageType.REQUEST,
                version == null ? VersionNames.LATEST : version);
    }
}
