package dev.wirecord.junit;

import dev.wirecord.kafka.AddOffsetsToTxnRequest;
import dev.wirecord.kafka.AddPartitionsToTxnRequest;
import dev.wirecord.kafka.EndTxnRequest;
import dev.wirecord.kafka.ProduceRequest;
import java.util.HashSet;
import java.util.Set;

/** Tells the steps of an application from polls and retries, which equal an earlier request. Not thread-safe. */
final class Repeats {

    /** Equal requests of these types are separate steps. */
    private static final Set<Class<?>> REPEATABLE = Set.of(
            ProduceRequest.class, AddPartitionsToTxnRequest.class, AddOffsetsToTxnRequest.class, EndTxnRequest.class);

    private final Set<Object> seen = new HashSet<>();

    /** Notes a request, and returns whether it is a new step. */
    boolean isNew(Object request) {
        return REPEATABLE.contains(request.getClass()) || seen.add(request);
    }
}
