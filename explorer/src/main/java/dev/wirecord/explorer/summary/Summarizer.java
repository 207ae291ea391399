package dev.wirecord.explorer.summary;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.explorer.findings.Diagnoser;
import dev.wirecord.explorer.findings.Diagnosis;
import dev.wirecord.explorer.findings.EvidenceCommand;
import dev.wirecord.explorer.findings.Finding;
import dev.wirecord.explorer.inspect.ApiDecoders;
import dev.wirecord.explorer.inspect.ConnectionEvent;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.EventLog;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds a {@link Summary} from a stream of exchanges, in bounded memory. Not thread-safe. */
public final class Summarizer {

    /** The findings whose waits may be in no exchange: those of connection attempts, and of requests in a recording. */
    private static final Set<Finding.Kind> UNANSWERED =
            Set.of(Finding.Kind.NO_RESPONSE, Finding.Kind.BROKER_UNREACHABLE, Finding.Kind.CONNECTION_FAILED);

    private final ApiDecoders decoders;
    private final Diagnoser diagnoser;
    private final Clients clients = new Clients();
    private final Latencies latencies = new Latencies();
    private final GroupFindings groupFindings = new GroupFindings();
    private final Groups groups = new Groups(groupFindings);
    private final SortedMap<String, Long> errors = new TreeMap<>();
    private final SortedMap<String, Long> incomplete = new TreeMap<>();
    private @Nullable Instant start;
    private @Nullable Instant end;
    private long requests;
    private long withErrors;
    private long withoutResponse;

    /** Creates an empty summarizer. */
    public Summarizer(ApiDecoders decoders, Diagnoser diagnoser) {
        this.decoders = decoders;
        this.diagnoser = diagnoser;
    }

    /** Returns the formatter of commands that read the same input. */
    public EvidenceCommand command() {
        return diagnoser.command();
    }

    /** Adds a selected exchange. */
    public void add(Exchange exchange, ExchangeDetails details) {
        add(new DecodedExchange(exchange, details, decoders, true));
    }

    /** Adds a selected exchange, and marks it if a finding may link to it. */
    public void add(DecodedExchange decoded) {
        ExchangeDetails details = decoded.details();
        count(details);
        if (!decoded.exchange().isToken()) {
            clients.add(details);
        }
        latencies.add(decoded);
        groups.add(decoded);
        diagnoser.add(decoded);
    }

    /** Adds a connection event. */
    public void add(ConnectionEvent event) {
        diagnoser.add(event);
        groupFindings.add(event);
    }

    /** Adds an exchange that a filter hides. It is not counted, but may be the trigger of a rebalance. */
    public void addHidden(Exchange exchange, ExchangeDetails details) {
        DecodedExchange decoded = new DecodedExchange(exchange, details, decoders, false);
        groups.add(decoded);
        diagnoser.add(decoded);
    }

    /** Adds an exchange outside the selected groups. It is context for findings, but does not count towards the limit of groups. */
    public void addOutsideGroups(Exchange exchange, ExchangeDetails details) {
        diagnoser.add(new DecodedExchange(exchange, details, decoders, false));
    }

    private void count(ExchangeDetails details) {
        requests++;
        if (start == null || details.time().isBefore(start)) {
            start = details.time();
        }
        extendTo(details.time().plus(details.timeInFlight()));
        withErrors += details.errors().isEmpty() ? 0 : 1;
        details.errors().forEach(error -> errors.merge(error.name(), 1L, Long::sum));
        details.problems().forEach(problem -> incomplete.merge(problem.kind().name(), 1L, Long::sum));
        if (details.outcome().lacksResponse()) {
            withoutResponse++;
            incomplete.merge(details.outcome().name(), 1L, Long::sum);
        }
    }

    private void extendTo(Instant time) {
        if (end == null || time.isAfter(end)) {
            end = time;
        }
    }

    /**
     * Returns the summary. No traffic may be added afterwards.
     *
     * @param warnings sentences about what the file lacks
     */
    public Summary finish(EventLog events, List<String> warnings) {
        List<String> all = new ArrayList<>(warnings);
        addLimit(all, Clients.MAX_CLIENTS, "clients", clients.omitted());
        addLimit(all, Latencies.MAX_SERIES, "latency rows", latencies.omitted());
        addLimit(all, Groups.MAX_GROUPS, "groups", groups.omitted());
        List<Summary.Group> histories = groups.report();
        Diagnosis diagnosis = diagnoser.finish(groupFindings.report(histories), !all.isEmpty());
        for (Finding finding : diagnosis.findings()) {
            if (start != null && UNANSWERED.contains(finding.kind())) {
                extendTo(finding.tally().waitEnd());
            }
        }
        return new Summary(
                diagnosis,
                new Summary.Totals(start, end, requests, withErrors, withoutResponse),
                new TreeMap<>(errors),
                diagnoser.errorRows(),
                new TreeMap<>(incomplete),
                clients.report(),
                latencies.report(),
                histories,
                events,
                all);
    }

    private static void addLimit(List<String> warnings, int limit, String items, long omitted) {
        if (omitted > 0) {
            warnings.add(String.format(
                    Locale.ROOT,
                    "The summary is limited to %,d %s; requests of further ones: %,d. Use a filter to see them.",
                    limit,
                    items,
                    omitted));
        }
    }
}
