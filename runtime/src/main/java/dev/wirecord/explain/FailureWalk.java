package dev.wirecord.explain;

import dev.wirecord.frame.FailureFrame;
import dev.wirecord.io.ByteReader;
import dev.wirecord.walk.LengthPrefix;

/** Shows what follows the header of a failed call. Its body has no fields in the tree, because no handler has set them. */
final class FailureWalk {

    private FailureWalk() {}

    /** Reads the rest of the frame. */
    static void run(FailureFrame failure, ByteReader in, TreeBuilder tree) {
        PartReader parts = new PartReader(in, tree);
        parts.begin("failed_call", "", "the server has failed the call, so there is no response record");
        tree.value(failure.code(), LengthPrefix.NONE, 0);
        tree.meaning(failure.error().name());
        String message = failure.message();
        if (message != null) {
            tree.current().text += ", " + ValueText.quoted(message);
        }
        if (failure.bodySize() > 0) {
            parts.bytes("placeholder", failure.bodySize(), "a body for other clients; only its error has a meaning");
        }
        if (in.remaining() > 0) {
            parts.bytes("mark", in.remaining(), "marks the call as failed");
        }
        parts.end();
    }
}
