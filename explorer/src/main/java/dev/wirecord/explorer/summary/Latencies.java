package dev.wirecord.explorer.summary;

import dev.wirecord.explorer.inspect.BrokerName;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.NameText;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Keeps a latency histogram for each category, API and broker. */
final class Latencies {

    static final int MAX_SERIES = 2_000;

    private record Key(Summary.Category category, String api, String broker) {}

    private static final class Series {
        final Histogram histogram = new Histogram();
        long maxThrottleMs;
    }

    private final Map<Key, Series> series = new HashMap<>();
    private final Map<String, Integer> nodeIds = new HashMap<>();
    private final LongPolls longPolls = new LongPolls();
    private long omitted;

    void add(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        Duration latency = details.latency().orElse(null);
        if (latency == null) {
            return;
        }
        boolean isLongPoll = longPolls.isLongPoll(exchange);
        long throttleMs = exchange.throttleMs();
        Summary.Category category = throttleMs > 0
                ? Summary.Category.THROTTLED
                : isLongPoll ? Summary.Category.LONG_POLL : Summary.Category.NORMAL;
        Key key = new Key(
                category, details.api(), NameText.abbreviate(details.broker().address()));
        if (series.size() >= MAX_SERIES && !series.containsKey(key)) {
            omitted++;
            return;
        }
        Series values = series.computeIfAbsent(key, any -> new Series());
        values.histogram.add(TimeUnit.MICROSECONDS.convert(latency));
        values.maxThrottleMs = Math.max(values.maxThrottleMs, throttleMs);
        if (details.broker().nodeId() >= 0) {
            nodeIds.put(key.broker(), details.broker().nodeId());
        }
    }

    /** Returns the number of responses whose series exceeded the limit. */
    long omitted() {
        return omitted;
    }

    List<Summary.Latency> report() {
        return series.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(Comparator.comparing(Key::category)
                        .thenComparing(Key::api)
                        .thenComparing(Key::broker)))
                .map(each -> report(each.getKey(), each.getValue()))
                .toList();
    }

    private Summary.Latency report(Key key, Series values) {
        Histogram histogram = values.histogram;
        return new Summary.Latency(
                key.category(),
                key.api(),
                new BrokerName(key.broker(), nodeIds.getOrDefault(key.broker(), -1)),
                histogram.count(),
                histogram.percentile(50),
                histogram.percentile(95),
                histogram.percentile(99),
                histogram.max(),
                values.maxThrottleMs);
    }
}
