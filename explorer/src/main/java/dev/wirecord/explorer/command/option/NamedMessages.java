package dev.wirecord.explorer.command.option;

import dev.wirecord.explorer.names.MessageNames;
import dev.wirecord.explorer.schemafiles.LoadedMessages;
import dev.wirecord.schema.MessageSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** The messages that a command is about, as one argument names them. */
public final class NamedMessages {

    @Parameters(
            paramLabel = "NAME",
            completionCandidates = Candidates.Messages.class,
            description = "An API name or key, or a message name, ignoring case.")
    private @Nullable String name;

    /** The request and the response of an API, or the one message of that name. */
    public List<MessageSchema> schemas() {
        return new MessageNames(LoadedMessages.effective()).messages(name);
    }
}
