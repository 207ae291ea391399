package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import org.jspecify.annotations.Nullable;

/** JSON that does not match a form. It collects its path while it propagates, so that valid input pays nothing. */
final class Mismatch extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String found;
    private final String expected;

    /** The end of the message, after the path. */
    private final String problem;

    private String path = "";
    private transient @Nullable KnownMembers known;

    private Mismatch(String problem, String found, String expected) {
        super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        this.problem = problem;
        this.found = found;
        this.expected = expected;
    }

    static Mismatch of(String found, String expected) {
        return new Mismatch(": found " + found + ", expected " + expected, found, expected);
    }

    static Mismatch invalid(String reason) {
        return new Mismatch(": " + reason, "an invalid value", "a valid value");
    }

    static Mismatch missing(String name, String expected) {
        return new Mismatch(" is missing, expected " + expected, "nothing", expected).in(name);
    }

    static Mismatch unknown(StructSchema struct, String name, String found) {
        KnownMembers known = new KnownMembers(struct);
        Mismatch mismatch = new Mismatch(": " + known.insteadOf(name), found, "nothing").in(name);
        mismatch.known = known;
        return mismatch;
    }

    /** Prepends a member name, or an index or key in brackets, to the path. */
    Mismatch in(String step) {
        path = path.isEmpty() || path.startsWith("[") ? step + path : step + "." + path;
        known = null;
        return this;
    }

    /** Converts this to the error of a whole document. */
    JsonMismatchException toException(MessageSchema message, int version, JsonNode document, String hint) {
        String text = known == null ? problem : ": " + known.insteadOf(path, document);
        return new JsonMismatchException(message, version, path, text + hint, found, expected);
    }
}
