package dev.wirecord.json.internal;

import dev.wirecord.schema.MessageSchema;

/** JSON that is not a message of the schema at the version. */
public final class JsonMismatchException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String path;
    private final String found;
    private final String expected;

    JsonMismatchException(MessageSchema message, int version, JsonPath place, String found, String expected) {
        this(message, version, place, ": found " + found + ", expected " + expected, found, expected);
    }

    private JsonMismatchException(
            MessageSchema message, int version, JsonPath place, String problem, String found, String expected) {
        super(message.name() + " v" + version + (place == JsonPath.ROOT ? "" : ", " + place) + problem);
        this.path = place.toString();
        this.found = found;
        this.expected = expected;
    }

    /** An error for a member that the version needs. */
    static JsonMismatchException missing(MessageSchema message, int version, JsonPath place, String expected) {
        return new JsonMismatchException(
                message, version, place, " is missing, expected " + expected, "nothing", expected);
    }

    /**
     * An error for a member that no version has.
     *
     * @param reason a sentence that says so, and what may have been meant
     */
    static JsonMismatchException unknown(
            MessageSchema message, int version, JsonPath place, String found, String reason) {
        return new JsonMismatchException(message, version, place, ": " + reason, found, "nothing");
    }

    /** The member at fault, such as {@code topics[3].partitions[0].partitionIndex}; empty for the whole value. */
    public String path() {
        return path;
    }

    /** What is there. */
    public String found() {
        return found;
    }

    /** What should be there. */
    public String expected() {
        return expected;
    }
}
