package dev.wirecord.net;

import static dev.wirecord.net.TopicFilters.BY_ID;
import static dev.wirecord.net.TopicFilters.BY_NAME;
import static dev.wirecord.net.TopicFilters.named;
import static dev.wirecord.net.TopicFilters.rebuild;
import static dev.wirecord.net.TopicFilters.rebuilding;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.wirecord.codec.TopicPair;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.EntityMapper;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetFetchRequest;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.RecordMapper;
import dev.wirecord.net.filter.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/**
 * A random chain of filters for the topics {@link #TOPICS}, and what it means to do with their records. Any filter can add a
 * prefix, so the others recognize a topic by the end of its name.
 */
final class RandomChain {

    /** Clients use the first two. Only copies go to the last. */
    static final List<String> TOPICS = List.of("orders", "news", "review", "audit");

    /** Bounds a run's time, because the chain delays its response to a failed request by up to 500 ms. */
    private static final int MAX_FAILURES = 6;

    private final AtomicInteger failed = new AtomicInteger();
    private final Random random;
    private final Random failures;
    private final List<Filter> filters = new ArrayList<>();
    private final List<String> descriptions = new ArrayList<>();

    private String prefix = "";
    private boolean redirects;
    private boolean canDisagree;

    /** Creates a chain, in which a filter may change only a topic's name or only its id if that is allowed. */
    RandomChain(long seed, boolean allowsDisagreement) {
        random = new Random(seed);
        // Consecutive seeds start with similar numbers.
        failures = new Random(random.nextLong());
        for (int count = 2 + random.nextInt(6); count > 0; count--) {
            addFilter(allowsDisagreement);
            if (random.nextInt(4) == 0) {
                addFailingLookups();
            }
        }
        if (random.nextInt(4) == 0) {
            add(
                    "handler",
                    Filter.serve(
                            ProduceRequest.class,
                            (request, context) -> context.send(rebuild(request, BY_NAME), context.apiVersion())));
        }
        addFailingLookups();
    }

    private void addFilter(boolean allowsDisagreement) {
        RecordMapper same = (topic, record, context) -> record;
        switch (random.nextInt(allowsDisagreement ? 9 : 8)) {
            case 0, 1 -> {
                String added = "t" + filters.size() + ".";
                prefix = added + prefix;
                add("prefix " + added, TopicFilters.prefix(added));
            }
            case 2 -> addRebuilding("by name", BY_NAME);
            case 3 -> addRebuilding("by id", BY_ID);
            case 4 -> add("policy", Filter.authorize((type, name, context) -> KafkaError.NONE));
            case 5 -> add("records", Filter.records(_ -> true, same, same));
            case 6 ->
                add("copy", Filter.of(ProduceRequest.class, (request, context, next) -> {
                    ProduceRequest copy =
                            rebuild(request, topic -> named(nameOf(topic).replaceAll("[a-z]+$", "audit")));
                    return context.send(copy, context.apiVersion()).thenCompose(_ -> next.apply(request));
                }));
            case 7 ->
                addRedirect(
                        rebuilding(
                                ProduceRequest.class,
                                topic -> named(redirect(nameOf(topic))),
                                topic -> named(undo(nameOf(topic)))),
                        "redirect");
            default -> addDisagreement();
        }
    }

    private void addRebuilding(String how, UnaryOperator<TopicPair> change) {
        add("Produce " + how, rebuilding(ProduceRequest.class, change));
        add("Fetch " + how, rebuilding(FetchRequest.class, change));
        add("OffsetCommit " + how, rebuilding(OffsetCommitRequest.class, change));
        add("OffsetFetch " + how, rebuilding(OffsetFetchRequest.class, change));
        add("Metadata requests " + how, rebuilding(MetadataRequest.class, change, topic -> topic));
    }

    /** Adds a filter that redirects records in a way that works only in the versions with names. */
    private void addDisagreement() {
        canDisagree = true;
        EntityMapper mapper = (type, name) -> redirect(name);
        if (random.nextBoolean()) {
            addRedirect(
                    (request, context, next) -> request.apiKey() != ApiKeys.PRODUCE
                            ? next.send(request)
                            : next.send(request.rename(mapper))
                                    .thenApply(response -> response.rename((type, name) -> undo(name))),
                    "rename of only Produce");
        } else {
            addRedirect(
                    rebuilding(
                            ProduceRequest.class,
                            topic -> new TopicPair(redirect(nameOf(topic)), topic.id()),
                            topic -> new TopicPair(undo(nameOf(topic)), topic.id())),
                    "new name beside the old id");
        }
    }

    /** Adds at most one, because a second one would change the name in the response again. */
    private void addRedirect(Filter filter, String description) {
        if (!redirects) {
            redirects = true;
            add(description, filter);
        }
    }

    private void addFailingLookups() {
        add("failing lookups", TopicFilters.failingLookups(this::failsNext, context -> switch (failures.nextInt(4)) {
            case 0 -> context.reject(KafkaError.REQUEST_TIMED_OUT);
            case 1 -> context.reject(KafkaError.UNKNOWN_SERVER_ERROR);
            case 2 -> completedFuture(Response.disconnect());
            default -> throw new IllegalStateException("the lookup fails");
        }));
    }

    private boolean failsNext() {
        return failures.nextInt(15) == 0 && failed.incrementAndGet() <= MAX_FAILURES;
    }

    private void add(String description, Filter filter) {
        descriptions.add(description);
        filters.add(filter);
    }

    private static String nameOf(TopicPair topic) {
        return Objects.requireNonNull(topic.name());
    }

    private static String redirect(String name) {
        return name.replace("orders", "review");
    }

    private static String undo(String name) {
        return name.replace("review", "orders");
    }

    KafkaProxyBuilder before(MockBroker kafka) {
        KafkaProxyBuilder builder = KafkaProxy.builder(kafka.address());
        filters.forEach(builder::filter);
        return builder;
    }

    /** Returns the broker's name of a client's topic. */
    String atBroker(String topic) {
        return prefix + topic;
    }

    /** Returns the client's name of the topic in which the chain means to store the records for a topic. */
    String target(String topic) {
        return redirects ? redirect(topic) : topic;
    }

    /** Returns whether the requests for a topic may fail for good, because a filter makes its name and id disagree. */
    boolean canRefuse(String topic) {
        return canDisagree && !target(topic).equals(topic);
    }

    @Override
    public String toString() {
        return descriptions.toString();
    }
}
