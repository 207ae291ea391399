package dev.wirecord.net.internal.dispatch;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The outcome of a request in the pipeline. */
public sealed interface Response {
    /** Returns the outcome of a forwarded request with acks=0. */
    static Response none() {
        return new None();
    }

    /** Returns the outcome that closes the connection in place of a response. */
    static Response close() {
        return new Close(null);
    }

    /** A response record that is not encoded yet. */
    record Body(Object body) implements Response {}

    /** An encoded response, with its size prefix. */
    record Frame(ByteBuffer bytes) implements Response {}

    /** Nothing to send. */
    record None() implements Response {}

    /** Closes the connection after the earlier responses, and after a fragment of this one unless that is null. */
    record Close(@Nullable ByteBuffer fragment) implements Response {}

    /** A response that is written while it arrives from upstream. */
    @FunctionalInterface
    non-sealed interface Streamed extends Response {
        /** Writes the whole frame, and returns a copy if it is small enough to keep. */
        Optional<ByteBuffer> writeTo(OutputStream client) throws IOException;
    }

    /** Wraps this response in a completed stage. */
    default CompletionStage<Response> now() {
        return CompletableFuture.completedFuture(this);
    }
}
