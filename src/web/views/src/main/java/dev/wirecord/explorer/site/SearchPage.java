package dev.wirecord.explorer.site;

import dev.wirecord.explorer.site.ErrorPage.Row;
import java.util.List;

/**
 * The page that finds things by words: with a query what was found, and without one everything, for a script to filter.
 *
 * @param query what somebody looks for; empty for everything
 * @param messages APIs and other messages
 * @param fields fields by name
 * @param errors errors
 * @param proposals Kafka Improvement Proposals
 */
public record SearchPage(
        String query, List<Message> messages, List<Field> fields, List<Row> errors, List<Proposal> proposals) {

    /**
     * An API or another message.
     *
     * @param name its name
     * @param key its key; empty for a message that is not of an API
     * @param file its page, or one that says why it has none
     */
    public record Message(String name, String key, String file) {}

    /**
     * The fields of one name.
     *
     * @param name the name
     * @param places the messages that have one
     */
    public record Field(String name, List<Place> places) {}

    /**
     * A message that has something.
     *
     * @param message the name of the message
     * @param link where the message is on the pages
     * @param text what there is to say of it
     */
    public record Place(String message, String link, String text) {}

    /**
     * A proposal.
     *
     * @param name its name
     * @param address where to read it
     * @param places the messages whose schemas mention it, and what they say
     */
    public record Proposal(String name, String address, List<Place> places) {}

    /** Whether nothing was found. */
    public boolean isEmpty() {
        return messages.isEmpty() && fields.isEmpty() && errors.isEmpty() && proposals.isEmpty();
    }
}
