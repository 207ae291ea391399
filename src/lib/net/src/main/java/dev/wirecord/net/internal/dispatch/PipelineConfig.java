package dev.wirecord.net.internal.dispatch;

import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.RequestMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The builder options that server, proxy and mock have in common for their pipelines.
 *
 * @param filterTimeout null for the chain's default
 */
public record PipelineConfig(
        List<Filter> filters,
        @Nullable Duration filterTimeout,
        List<Consumer<? super RequestMetrics>> metrics,
        boolean keepsHistory) {

    public static final PipelineConfig DEFAULT = new PipelineConfig(List.of(), null, List.of(), true);

    public PipelineConfig withFilter(Filter filter) {
        return new PipelineConfig(
                append(filters, Objects.requireNonNull(filter, "filter")), filterTimeout, metrics, keepsHistory);
    }

    public PipelineConfig withFilterTimeout(Duration timeout) {
        if (timeout.isZero() || timeout.isNegative()) {
            throw new IllegalArgumentException("filterTimeout must be positive, but was " + timeout);
        }
        return new PipelineConfig(filters, timeout, metrics, keepsHistory);
    }

    public PipelineConfig withMetrics(Consumer<? super RequestMetrics> listener) {
        return new PipelineConfig(
                filters, filterTimeout, append(metrics, Objects.requireNonNull(listener, "listener")), keepsHistory);
    }

    public PipelineConfig withHistory(boolean keeps) {
        return new PipelineConfig(filters, filterTimeout, metrics, keeps);
    }

    private static <T> List<T> append(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
