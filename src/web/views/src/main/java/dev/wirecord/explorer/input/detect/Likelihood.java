package dev.wirecord.explorer.input.detect;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.NodeKind;
import java.util.Iterator;
import java.util.Locale;

/** Scores how plausible a decoded response is for a real broker. */
final class Likelihood {

    /** The keys of APIs that clients call most: Fetch, Heartbeat, Produce, Metadata, and those that begin a connection or join a group. */
    private static final int[] OFTEN_CALLED = {1, 12, 0, 3, 18, 8, 9, 10, 11, 14, 2, 13, 22, 17, 36};

    /** Longer than any broker asks a client to wait. */
    private static final int LONGEST_THROTTLE = 3_600_000;

    private Likelihood() {}

    /** How many values a broker would not send, such as the code of an error that there is not. */
    static int unlikelyParts(MessageTree tree) {
        int unlikely = 0;
        for (Iterator<MessageNode> nodes = tree.root().walk().iterator(); nodes.hasNext(); ) {
            unlikely += isUnlikely(nodes.next()) ? 1 : 0;
        }
        return unlikely;
    }

    private static boolean isUnlikely(MessageNode node) {
        String name = node.name().toLowerCase(Locale.ROOT);
        if (node.kind() == NodeKind.UNKNOWN_TAGGED_FIELD) {
            return true;
        }
        if (node.value() instanceof Short code && name.endsWith("errorcode")) {
            return KafkaError.of(code).isEmpty();
        }
        if (node.value() instanceof Integer number) {
            boolean isTime = name.startsWith("throttletime");
            return (isTime && (number < 0 || number > LONGEST_THROTTLE)) || (name.equals("port") && number >>> 16 != 0);
        }
        return node.value() instanceof String text && hasControls(text);
    }

    private static boolean hasControls(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    /** The place of an API among those that are called often. */
    static int rank(int apiKey) {
        for (int i = 0; i < OFTEN_CALLED.length; i++) {
            if (OFTEN_CALLED[i] == apiKey) {
                return i;
            }
        }
        return OFTEN_CALLED.length;
    }
}
