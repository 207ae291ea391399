package dev.wirecord.explain;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.walk.Fault;
import dev.wirecord.walk.PathFinder;
import dev.wirecord.walk.SchemaWalk;

/** Reports why a key, a value or a bytes field is not the version-prefixed message that it should be. */
final class DecodeError {

    private static final String NAME = "decodeError";

    private DecodeError() {}

    static boolean is(MessageNode node) {
        return node.kind() == NodeKind.PART && node.name().equals(NAME);
    }

    /**
     * Adds the reason as an empty part after the bytes. It is not a failure of the tree, because the enclosing message is valid.
     *
     * @param in bytes that are known not to match the schema
     */
    static Failure add(TreeBuilder tree, MessageSchema schema, ByteReader in) {
        int start = in.offset();
        int size = in.remaining();
        String reason = "not decoded as " + schema.name() + ": " + reason(schema, in);
        tree.section(NodeKind.PART, NAME, "", reason, start + size);
        tree.end(start + size);
        return new Failure("", start, MalformedMessageException.Kind.OTHER, reason, size);
    }

    private static String reason(MessageSchema schema, ByteReader in) {
        String supported = "supported versions are " + schema.versions();
        if (in.remaining() < Short.BYTES) {
            return "too short for the int16 version prefix; " + supported;
        }
        int version = in.readInt16();
        String problem = schema.versions().contains(version) ? bodyProblem(schema, version, in) : "unsupported version";
        return problem + "; the data has version " + version + ", " + supported;
    }

    private static String bodyProblem(MessageSchema schema, int version, ByteReader in) {
        ByteReader body = in.copy();
        try {
            new SchemaWalk(schema, version, in, new PathFinder()).run();
            return ValueText.count(in.remaining(), "trailing byte");
        } catch (MalformedMessageException e) {
            String path = Fault.find(schema, version, body, e).map(Fault::path).orElse("");
            return (path.isEmpty() ? "" : path + ": ") + e.reason() + " (" + ValueText.count(e.remaining(), "byte")
                    + " left)";
        }
    }
}
