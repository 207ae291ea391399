package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explorer.findings.Results.Resource;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.LruMap;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Follows the retries after an error, to tell the errors that clients recover from at once from those that persist or keep returning. */
final class Retries {

    private static final int MAX_STREAKS = 10_000;
    private static final Duration MAX_RECOVERY = Duration.ofSeconds(5);
    private static final int MAX_RELAPSES = 3;
    private static final Duration RELAPSE_WINDOW = Duration.ofMinutes(1);
    private static final int MAX_SUSPECTS = 16;
    private static final int ANY_API = -1;

    /** An error that becomes a finding unless the client recovers. */
    interface Suspect {
        void confirm(Resource resource);
    }

    /** A null client stands for all of them. */
    private record Key(@Nullable ClientName client, int apiKey, Resource resource) {}

    private record Recovery(Instant time, int relapses) {}

    /** The consecutive errors for one key. */
    private static final class Streak {
        final Instant start;
        final int relapses;
        final List<Suspect> suspects = new ArrayList<>(1);
        Instant last;
        boolean needsRecovery;

        Streak(Instant start, int relapses) {
            this.start = start;
            this.last = start;
            this.relapses = relapses;
        }
    }

    private final Coverage coverage;
    private final Map<Key, Streak> open = new LinkedHashMap<>();
    private final LruMap<Key, Recovery> recovered = new LruMap<>(MAX_STREAKS);

    Retries(Coverage coverage) {
        this.coverage = coverage;
    }

    boolean isIdle() {
        return open.isEmpty();
    }

    boolean isRetrying(ExchangeDetails exchange, Resource resource) {
        return open.containsKey(key(exchange, resource));
    }

    private static Key key(ExchangeDetails exchange, Resource resource) {
        int apiKey = exchange.apiKey();
        if (apiKey == ApiKeys.METADATA
                || apiKey == ApiKeys.DESCRIBE_TOPIC_PARTITIONS
                || apiKey == ApiKeys.CREATE_TOPICS) {
            // Whether a topic exists is the same for all clients. One often checks and creates it for another.
            return new Key(null, ApiKeys.METADATA, resource);
        }
        // A successful lookup does not show that the coordinator works.
        boolean isPerApi = apiKey == ApiKeys.FIND_COORDINATOR || resource.equals(Resource.NONE);
        return new Key(ClientName.of(exchange), isPerApi ? apiKey : ANY_API, resource);
    }

    void addError(ExchangeDetails exchange, Resource resource, ErrorPolicy policy, Suspect suspect) {
        Key key = key(exchange, resource);
        Instant time = exchange.time();
        Recovery last = recovered.get(key);
        int relapses = last != null && time.isBefore(last.time().plus(RELAPSE_WINDOW)) ? last.relapses() + 1 : 0;
        Streak previous = open.get(key);
        if (previous != null && !previous.needsRecovery && time.isAfter(previous.last.plus(RELAPSE_WINDOW))) {
            // The error stopped without a successful retry, which it does not need.
            open.remove(key);
        }
        Streak streak = coverage.entry(open, key, MAX_STREAKS, () -> new Streak(time, relapses));
        if (streak == null) {
            return;
        }
        streak.last = time;
        streak.needsRecovery |= policy == ErrorPolicy.TRANSIENT;
        if (streak.suspects.size() < MAX_SUSPECTS && !streak.suspects.contains(suspect)) {
            streak.suspects.add(suspect);
        }
        if (time.isAfter(streak.start.plus(MAX_RECOVERY))
                || (streak.needsRecovery && streak.relapses >= MAX_RELAPSES)) {
            confirm(key, streak);
        }
    }

    void addSuccess(ExchangeDetails exchange, Resource resource) {
        Key key = key(exchange, resource);
        Streak streak = open.remove(key);
        if (streak != null && streak.needsRecovery) {
            recovered.put(key, new Recovery(exchange.time(), streak.relapses));
        }
    }

    /** Confirms the errors after which no retry succeeded. */
    void finish() {
        open.forEach((key, streak) -> {
            if (streak.needsRecovery) {
                confirm(key, streak);
            }
        });
    }

    private static void confirm(Key key, Streak streak) {
        streak.suspects.forEach(suspect -> suspect.confirm(key.resource()));
        streak.suspects.clear();
    }
}
