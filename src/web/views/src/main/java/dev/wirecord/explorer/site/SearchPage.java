package dev.wirecord.explorer.site;

import dev.wirecord.explorer.site.ErrorPage.Row;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The page that finds things by words: it has all entries, so that its script can filter them for another query.
 *
 * @param query what somebody looks for; empty for everything
 * @param messages APIs and other messages
 * @param fields fields by name
 * @param errors errors
 * @param proposals Kafka Improvement Proposals
 * @param hidden the names of the entries that the query does not find
 */
public record SearchPage(
        String query,
        List<Message> messages,
        List<Field> fields,
        List<Row> errors,
        List<Proposal> proposals,
        Set<String> hidden) {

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
        return hidden.containsAll(names());
    }

    /** Returns this page for a query, with only the entries of {@code found} visible. */
    SearchPage showing(String newQuery, SearchPage found) {
        Set<String> others = names();
        others.removeAll(found.names());
        return new SearchPage(newQuery, messages, fields, errors, proposals, others);
    }

    private Set<String> names() {
        Set<String> names = new HashSet<>();
        messages.forEach(message -> names.add(message.name()));
        fields.forEach(field -> names.add(field.name()));
        errors.forEach(row -> names.add(row.error().name()));
        proposals.forEach(proposal -> names.add(proposal.name()));
        return names;
    }
}
