package dev.wirecord.net.filter;

import java.util.Comparator;
import java.util.UUID;

/** A topic as a message identifies it. Comparable, so that hash maps stay fast if a client chooses colliding keys. */
record TopicRef(String name, UUID id) implements Comparable<TopicRef> {

    private static final Comparator<TopicRef> ORDER =
            Comparator.comparing(TopicRef::name).thenComparing(TopicRef::id);

    @Override
    public int compareTo(TopicRef other) {
        return ORDER.compare(this, other);
    }
}
