package dev.wirecord.explorer.site;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.schema.MessageSchema;

/** Gives the tests of other packages the examples that the pages show. */
public final class PageExamples {

    private PageExamples() {}

    /** Returns the body of a message's example. */
    public static byte[] body(CodecRegistry registry, MessageSchema message, int version) {
        return ExampleMessage.body(registry, message, version);
    }
}
