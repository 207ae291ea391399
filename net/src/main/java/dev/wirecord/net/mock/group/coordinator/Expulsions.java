package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.group.Client;
import dev.wirecord.net.mock.group.Group;
import dev.wirecord.net.mock.group.Groups;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * Lets expelled members wait until the others have all partitions. Clients join again at once, and without this nobody would
 * see how the others take over.
 */
final class Expulsions {

    private static final Duration PERIOD = Duration.ofMillis(20);

    /** Less than the time after which clients give up. */
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private record Expelled(String groupId, Client client) {}

    private final Groups groups;
    private final Map<Expelled, Long> ends = new HashMap<>();
    private final Map<Expelled, Runnable> waiting = new HashMap<>();

    Expulsions(Groups groups) {
        this.groups = groups;
    }

    /** A client has just been expelled. */
    void add(String groupId, Client client) {
        ends.put(new Expelled(groupId, client), System.nanoTime() + LIMIT.toNanos());
    }

    /** Lets a client join now, or when the others are ready. */
    <R> CompletionStage<R> join(String groupId, Caller caller, Supplier<? extends CompletionStage<R>> join) {
        Expelled client = new Expelled(groupId, Client.of(caller));
        if (isOver(client)) {
            return join.get();
        }
        CompletableFuture<R> answer = new CompletableFuture<>();
        waiting.put(client, () -> join.get().thenAccept(answer::complete));
        lookLater(client);
        return answer;
    }

    private boolean isOver(Expelled client) {
        boolean isOver = !ends.containsKey(client)
                || System.nanoTime() > ends.get(client)
                || groups.find(client.groupId()).map(Group::isSettled).orElse(true);
        if (isOver) {
            ends.remove(client);
        }
        return isOver;
    }

    private void lookLater(Expelled client) {
        Future<?> unused = groups.after(PERIOD, () -> {
            if (isOver(client)) {
                letIn(client);
            } else {
                lookLater(client);
            }
        });
    }

    private void letIn(Expelled client) {
        Runnable join = waiting.remove(client);
        if (join != null) {
            join.run();
        }
    }

    /** Lets everybody in. */
    void clear() {
        ends.clear();
        List.copyOf(waiting.keySet()).forEach(this::letIn);
    }
}
