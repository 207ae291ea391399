package dev.wirecord.explorer.input;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Secrets;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides whether a page may put its input into the browser's history and cache. It may only if every byte belongs to an
 * identified message that cannot carry secrets. A raw SASL token is no message, so it never passes.
 */
final class SecretCheck {

    private static final String SECRET = "There is no link, because this kind of message can contain a secret.";
    private static final String EXCERPT =
            "There is no link, because the lines around the messages could contain a secret.";
    private static final String UNIDENTIFIED =
            "There is no link, because some bytes were not identified for certain, and could be a secret.";

    /** The objection to input whose later messages have not been read. */
    static final String UNREAD = "There is no link, because only the first messages were checked for secrets.";

    /** The names of KRaft's metadata records, which store configs and SCRAM credentials. */
    private final Set<String> metadataRecords = new HashSet<>();

    SecretCheck(CodecRegistry registry) {
        for (CodecEntry entry : registry.entries()) {
            if (entry.type() == MessageType.METADATA) {
                metadataRecords.add(entry.name());
            }
        }
    }

    /**
     * Returns why input must get no link, or an empty string if it may get one.
     *
     * @param found what the input was explained as
     */
    String objection(List<Recognition> found, GivenBytes given) {
        if (given.isExcerpt()) {
            return EXCERPT;
        }
        boolean isIdentified = true;
        int unexplained = given.bytes().length;
        for (Recognition each : found) {
            MessageTree tree = each.tree();
            if (tree == null || tree.schema() == null) {
                isIdentified = false;
            } else if (canCarrySecrets(tree.schema()) || hasMetadataRecord(tree.root())) {
                return SECRET;
            } else {
                isIdentified &= !each.isGuess() && (tree.isSound() || isDelimitedRequest(tree));
                unexplained -= tree.root().size();
            }
        }
        // The newline that kcat appends to a value is not part of its message.
        return isIdentified && unexplained <= 1 ? "" : UNIDENTIFIED;
    }

    private static boolean canCarrySecrets(MessageSchema schema) {
        return schema.type() == MessageType.METADATA || Secrets.areIn(schema.apiKey());
    }

    private boolean hasMetadataRecord(MessageNode node) {
        for (MessageNode child : node.children()) {
            if (hasMetadataRecord(child)) {
                return true;
            }
        }
        return (node.kind() == NodeKind.NESTED_MESSAGE && metadataRecords.contains(node.name()))
                || (node.decompressed() != null
                        && hasMetadataRecord(node.decompressed().root()));
    }

    /**
     * Returns whether a malformed message has a valid request header and a correct size prefix. The header then identifies
     * it, and it cannot have swallowed the next frame. Other malformed bytes may be a different message.
     */
    private static boolean isDelimitedRequest(MessageTree tree) {
        return tree.schema().type() == MessageType.REQUEST
                && tree.schema().versions().contains(tree.version())
                && tree.header().isPresent()
                && tree.body().isPresent()
                && tree.bytes().getInt(0) == tree.root().size() - Integer.BYTES;
    }
}
