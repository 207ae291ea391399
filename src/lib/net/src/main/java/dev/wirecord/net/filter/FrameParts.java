package dev.wirecord.net.filter;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.entity.Entity;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A frame as one or more buffers: a changed frame keeps its records where they are. Thread-safe. */
final class FrameParts {

    /** More entities are not kept, because they take far more memory than the frame, which is all that transports count. */
    private static final int MAX_KEPT_ENTITIES = 1000;

    private record Listing(CodecRegistry schemas, List<Entity> entities) {}

    private final ByteBuffer[] parts;
    private volatile @Nullable ByteBuffer joined;
    private volatile @Nullable Listing listing;

    /** Takes buffers whose positions nothing else changes. */
    FrameParts(ByteBuffer... parts) {
        this.parts = parts;
    }

    /** Wraps a transport's frame, and rejects one that could hide a second frame from the filters. */
    static FrameParts of(ByteBuffer frame) {
        ByteBuffer view = frame.slice();
        if (view.remaining() < Integer.BYTES || view.getInt(0) != view.remaining() - Integer.BYTES) {
            throw new IllegalArgumentException(
                    "frame must be exactly one frame with its size prefix, but had " + view.remaining() + " bytes");
        }
        return new FrameParts(view);
    }

    ByteBuffer[] buffers() {
        ByteBuffer[] views = new ByteBuffer[parts.length];
        for (int i = 0; i < views.length; i++) {
            views[i] = parts[i].duplicate();
        }
        return views;
    }

    /** Returns the first buffer, which ends before the first records at the earliest. */
    ByteBuffer head() {
        return parts[0].duplicate();
    }

    int size() {
        int size = 0;
        for (ByteBuffer part : parts) {
            size += part.remaining();
        }
        return size;
    }

    /** Returns the frame as one buffer. Several parts are copied, once. */
    ByteBuffer whole() {
        if (parts.length == 1) {
            return head();
        }
        ByteBuffer copy = joined;
        if (copy == null) {
            copy = copy();
            joined = copy;
        }
        return copy.duplicate();
    }

    /** Returns the entities that an earlier filter has listed with the same schemas, or null. */
    @SuppressWarnings("ReferenceEquality") // a chain has one instance of each registry
    @Nullable List<Entity> knownEntities(CodecRegistry schemas) {
        Listing known = listing;
        return known != null && known.schemas() == schemas ? known.entities() : null;
    }

    /** Keeps the frame's entities for the other filters, and returns them. */
    List<Entity> keepEntities(CodecRegistry schemas, List<Entity> entities) {
        if (entities.size() <= MAX_KEPT_ENTITIES) {
            listing = new Listing(schemas, entities);
        }
        return entities;
    }

    /** Returns the frame in a new array. */
    ByteBuffer copy() {
        ByteBuffer copy = ByteBuffer.allocate(size());
        for (ByteBuffer part : parts) {
            copy.put(part.duplicate());
        }
        return copy.flip();
    }
}
