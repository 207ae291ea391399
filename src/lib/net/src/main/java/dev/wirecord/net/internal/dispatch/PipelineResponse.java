package dev.wirecord.net.internal.dispatch;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The outcome of a request in the pipeline. */
public sealed interface PipelineResponse {
    /** Returns the outcome of a forwarded request with acks=0. */
    static PipelineResponse none() {
        return new None();
    }

    /** Returns the outcome that closes the connection in place of a response. */
    static PipelineResponse close() {
        return new Close(null);
    }

    /** A response record that is not encoded yet. */
    record Body(Object body) implements PipelineResponse {}

    /** An encoded response, with its size prefix. */
    record Frame(ByteBuffer bytes) implements PipelineResponse {
        @Override
        public int size() {
            return bytes.remaining();
        }
    }

    /** An encoded response of a concurrent handler, in views of the handler's buffers until the heap guard allows a copy. */
    record Parts(List<ByteBuffer> buffers) implements PipelineResponse {
        /** With their object headers, eight chunks fill G1's smallest region. */
        static final int CHUNK_BYTES = (128 << 10) - 64;

        @Override
        public int size() {
            return buffers.stream().mapToInt(ByteBuffer::remaining).sum();
        }

        /** Copies the frame into small arrays. G1 does not move large ones, so they would fragment the heap. */
        Parts copyInChunks() {
            List<ByteBuffer> chunks = new ArrayList<>();
            ByteBuffer chunk = ByteBuffer.allocate(0);
            int unallocated = size();
            for (ByteBuffer buffer : buffers) {
                for (int position = buffer.position(); position < buffer.limit(); ) {
                    if (!chunk.hasRemaining()) {
                        chunk = ByteBuffer.allocate(Math.min(unallocated, CHUNK_BYTES));
                        unallocated -= chunk.capacity();
                        chunks.add(chunk.duplicate());
                    }
                    int count = Math.min(buffer.limit() - position, chunk.remaining());
                    chunk.put(buffer.slice(position, count));
                    position += count;
                }
            }
            return new Parts(chunks);
        }

        /** Returns the frame in a new array. */
        Frame join() {
            return new Frame(
                    FilterStage.join(buffers.stream().map(ByteBuffer::duplicate).toArray(ByteBuffer[]::new)));
        }
    }

    /** Nothing to send. */
    record None() implements PipelineResponse {}

    /** Closes the connection after the earlier responses, and after a fragment of this one unless that is null. */
    record Close(@Nullable ByteBuffer fragment) implements PipelineResponse {}

    /** A response that is streamed from upstream; its size includes the size prefix. */
    record Streamed(int size, Source source) implements PipelineResponse {}

    /** The bytes of a {@link Streamed} response. */
    @FunctionalInterface
    interface Source {
        /** Writes the whole frame, and returns a copy if it is small enough to keep. */
        Optional<ByteBuffer> writeTo(OutputStream client) throws IOException;
    }

    /** Returns the size of the frame with its size prefix, or 0 if this is not a whole frame. */
    default int size() {
        return 0;
    }

    /** Returns this response in place of the broker's, unless that closes the connection. */
    default PipelineResponse replace(PipelineResponse original) {
        return original instanceof Close ? original : this;
    }

    /** Wraps this response in a completed stage. */
    default CompletionStage<PipelineResponse> now() {
        return CompletableFuture.completedFuture(this);
    }
}
