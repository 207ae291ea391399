package dev.wirecord.explorer.site.paging;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.explain.Failure;
import dev.wirecord.explain.MessageTree;
import org.jspecify.annotations.Nullable;

/** Tells errors in a message from the failures that only our limits or an incomplete copy have caused. */
public final class OwnCuts {

    private final MessageTree tree;
    private final int wireSize;

    /** Creates the check for the tree of a message. */
    public OwnCuts(MessageTree tree, Scope scope) {
        this.tree = tree;
        this.wireSize = scope.wireSize();
    }

    /** Returns whether a failure is an error in the message. Null is none. */
    public boolean isError(@Nullable Failure failure) {
        return failure != null && note(failure).isEmpty();
    }

    /** Returns the note that replaces the text of a failure, or an empty string if the failure is an error. */
    public String note(Failure failure) {
        if (wireSize > 0
                && failure.kind() == MalformedMessageException.Kind.TRUNCATED
                && failure.offset() + failure.remaining() == tree.root().size()) {
            return "continues beyond the bytes that this page has";
        }
        return failure.isOverLimit() ? "not decompressed, because that would exceed the page's limit" : "";
    }

    /** Returns the title of the message, with its size on the wire. */
    public String title() {
        return wireSize == 0
                ? tree.title()
                : tree.title().replace(", " + tree.root().size() + " bytes", ", " + wireSize + " bytes");
    }
}
