package dev.wirecord.explorer.names;

import dev.wirecord.codec.Api;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.schema.MessageSchema;

/** Converts between the arguments that select a message, without confusing two messages of the same name. */
public final class MessageArguments {

    private MessageArguments() {}

    /**
     * Returns an argument for the whole API of an argument that may select only its request or response. A name is not
     * converted to a key, so that an ambiguous name is still rejected.
     *
     * @throws UnknownNameException if there is no such API
     */
    public static String ofApi(MessageNames names, String argument) {
        Api api = names.api(argument);
        return names.isKeyOrClass(argument) ? String.valueOf(api.apiKey()) : api.name();
    }

    /** Returns whether a name selects a message, so that a suggested command line can use it. */
    public static boolean selects(MessageNames names, String name, MessageSchema message) {
        try {
            return names.message(name, message.type()).equals(message);
        } catch (UnknownNameException | UnknownApiException e) {
            return false;
        }
    }
}
