package dev.wirecord.explorer.summary;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explorer.findings.ClientName;
import dev.wirecord.explorer.findings.Diagnosis;
import dev.wirecord.explorer.findings.ErrorRow;
import dev.wirecord.explorer.findings.EvidenceCommand;
import dev.wirecord.explorer.findings.Finding;
import dev.wirecord.explorer.findings.Tally;
import dev.wirecord.explorer.inspect.ConnectionEvent;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Formats a summary as JSON. Scripts rely on the member names. */
public final class SummaryJson {

    private SummaryJson() {}

    /** Returns the summary as one object. */
    public static ObjectNode of(Summary summary) {
        Summary.Totals totals = summary.totals();
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("start", Objects.toString(totals.start(), null))
                .put("end", Objects.toString(totals.end(), null))
                .put("requests", totals.requests())
                .put("withErrors", totals.withErrors())
                .put("withoutResponse", totals.withoutResponse());
        Diagnosis diagnosis = summary.diagnosis();
        addAll(
                json.putArray("findings"),
                diagnosis.findings(),
                (each, finding) -> addFinding(each, finding, diagnosis.command()));
        diagnosis.checked().forEach(json.putArray("checked")::add);
        diagnosis.unchecked().forEach(json.putArray("unchecked")::add);
        addAll(json.putArray("clients"), summary.clients(), SummaryJson::addClient);
        addAll(json.putArray("latencies"), summary.latencies(), SummaryJson::addLatency);
        addAll(json.putArray("groups"), summary.groups(), SummaryJson::addGroup);
        summary.errors().forEach(json.putObject("errors")::put);
        addAll(json.putArray("errorsByClient"), summary.errorRows(), SummaryJson::addError);
        summary.incomplete().forEach(json.putObject("incomplete")::put);
        summary.events().counts().forEach(json.putObject("eventCounts")::put);
        addAll(json.putArray("events"), summary.events().events(), SummaryJson::addEvent);
        summary.warnings().forEach(json.putArray("warnings")::add);
        return json;
    }

    private static <T> void addAll(ArrayNode array, List<T> items, BiConsumer<ObjectNode, T> members) {
        items.forEach(item -> members.accept(array.addObject(), item));
    }

    private static void addFinding(ObjectNode json, Finding finding, EvidenceCommand command) {
        Tally tally = finding.tally();
        json.put("kind", finding.kind().name())
                .put("message", finding.message())
                .put("advice", finding.advice())
                .put("command", command.of(finding))
                .put("count", tally.count())
                .put("start", tally.start().toString())
                .put("end", tally.end().toString())
                .put("maxWaitMs", tally.maxWait().isZero() ? null : TimeUnit.MILLISECONDS.convert(tally.maxWait()));
        addAll(json.putArray("clients"), tally.clients(), SummaryJson::addClientName);
        addAll(json.putArray("brokers"), tally.brokers(), (each, broker) -> broker.addTo(each));
        tally.apis().forEach(json.putArray("apis")::add);
        tally.topics().forEach(json.putArray("topics")::add);
        tally.groups().forEach(json.putArray("groups")::add);
        tally.errors().stream().map(KafkaError::name).forEach(json.putArray("errors")::add);
        tally.errorMessages().forEach(json.putArray("errorMessages")::add);
        tally.transactionalIds().forEach(json.putArray("transactionalIds")::add);
    }

    private static void addError(ObjectNode json, ErrorRow row) {
        json.put("error", row.error().name())
                .put("api", row.api())
                .put("count", row.count())
                .put("routine", row.isRoutine());
        addClientName(json, row.client());
        row.topics().forEach(json.putArray("topics")::add);
        row.groups().forEach(json.putArray("groups")::add);
    }

    private static void addClientName(ObjectNode json, @Nullable ClientName client) {
        json.put("clientId", client == null ? null : client.id()).put("host", client == null ? null : client.host());
    }

    private static void addClient(ObjectNode json, Summary.Client client) {
        json.put("clientId", client.clientId())
                .put("host", client.host())
                .put("softwareName", emptyToNull(client.software().name()))
                .put("softwareVersion", emptyToNull(client.software().version()))
                .put("requests", client.requests());
        addAll(
                json.putArray("removedVersions"),
                client.removedVersions(),
                (each, used) -> each.put("api", used.api())
                        .put("version", used.version())
                        .put("minVersion", used.minVersion() < 0 ? null : used.minVersion())
                        .put("requests", used.requests()));
    }

    private static void addLatency(ObjectNode json, Summary.Latency latency) {
        json.put("category", latency.category().name()).put("api", latency.api());
        latency.broker().addTo(json);
        json.put("count", latency.count())
                .put("p50Ms", latency.p50() / 1e3)
                .put("p95Ms", latency.p95() / 1e3)
                .put("p99Ms", latency.p99() / 1e3)
                .put("maxMs", latency.max() / 1e3)
                .put("maxThrottleMs", latency.maxThrottleMs());
    }

    private static void addGroup(ObjectNode json, Summary.Group group) {
        json.put("group", group.id()).put("type", group.type()).put("rebalanceCount", group.rebalanceCount());
        addAll(json.putArray("rebalances"), group.rebalances(), SummaryJson::addRebalance);
    }

    private static void addRebalance(ObjectNode json, Rebalance rebalance) {
        Trigger trigger = rebalance.trigger();
        json.put("time", trigger.time().toString())
                .put("generation", rebalance.generation() < 0 ? null : rebalance.generation())
                .put(
                        "durationMs",
                        rebalance
                                .duration()
                                .map(time -> TimeUnit.MICROSECONDS.convert(time) / 1e3)
                                .orElse(null))
                .put("cause", trigger.cause().name())
                .put("request", trigger.api())
                .put("client", trigger.client())
                .put("clientId", trigger.clientId())
                .put("memberId", emptyToNull(trigger.memberId()))
                .put("reason", emptyToNull(trigger.reason()));
        rebalance.missingMembers().forEach(json.putArray("missingMembers")::add);
    }

    private static void addEvent(ObjectNode json, ConnectionEvent event) {
        json.put("time", event.time().toString())
                .put("kind", event.kind())
                .put("client", event.client())
                .put("broker", event.broker())
                .put("message", event.message());
    }

    private static @Nullable String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
