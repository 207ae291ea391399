package dev.wirecord.explorer.conversation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.json.JsonDecoder;
import dev.wirecord.explorer.json.NumbersForm;
import dev.wirecord.explorer.json.RecordsForm;
import dev.wirecord.explorer.send.AnswerText;
import dev.wirecord.explorer.send.ScalarText;
import dev.wirecord.explorer.storage.FrameRecords;
import dev.wirecord.explorer.storage.TopicMessages;
import dev.wirecord.explorer.text.VisibleText;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.record.DecompressionLimits;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Exchanges as text: a line each, and below it what request and response say, or a JSON object each. Secrets are left out. The
 * columns grow with what is in them, so lines below each other mostly fit.
 */
public final class ExchangeText {

    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());

    private static final String GAP = "  ";

    private final CodecRegistry registry;
    private final Redactor redactor;
    private final Explainer explainer;
    private final FrameRecords records;
    private final UnaryOperator<String> highlight;
    private final boolean withMessages;
    private final NumbersForm numbers;
    private int clientWidth;
    private int apiWidth;

    /**
     * Writes exchanges.
     *
     * @param registry knows their APIs
     * @param withMessages whether to show what the messages say
     * @param numbers what stands in the JSON of messages for a number that has a name
     * @param highlight marks errors, in colour or not at all
     */
    public ExchangeText(
            CodecRegistry registry, boolean withMessages, NumbersForm numbers, UnaryOperator<String> highlight) {
        this(registry, withMessages, numbers, highlight, TopicMessages.none());
    }

    /** Creates a formatter that also shows the decoded records of the given topics. */
    public ExchangeText(
            CodecRegistry registry,
            boolean withMessages,
            NumbersForm numbers,
            UnaryOperator<String> highlight,
            TopicMessages topics) {
        this.registry = registry;
        this.redactor = new Redactor(registry).withRecordValues();
        this.explainer = topics.applyTo(
                new Explainer(registry, ReadProfile.KAFKA, ReadLimits.DEFAULT, DecompressionLimits.DEFAULT));
        this.records = new FrameRecords(registry, topics);
        this.highlight = highlight;
        this.withMessages = withMessages;
        this.numbers = numbers;
    }

    /** The lines of an exchange, each with a line feed behind it. */
    public String lines(Exchange exchange) {
        ExchangeFacts facts = ExchangeFacts.of(registry, exchange);
        String client = VisibleText.of(facts.client())
                + (facts.clientId().isEmpty() ? "" : " " + ScalarText.of(facts.clientId()));
        String api = facts.api() + (facts.version() < 0 ? "" : " v" + facts.version());
        clientWidth = Math.max(clientWidth, client.length());
        apiWidth = Math.max(apiWidth, api.length());
        StringBuilder text = new StringBuilder(CLOCK.format(facts.time()))
                .append(GAP)
                .append(padded(client, clientWidth))
                .append(GAP)
                .append(padded(api, apiWidth))
                .append(GAP)
                .append(String.format(Locale.ROOT, "%7d", facts.requestBytes()))
                .append(" -> ")
                .append(facts.responseBytes()
                        .map(bytes -> String.format(Locale.ROOT, "%7d bytes", bytes))
                        .orElse("no answer"));
        facts.latency().ifPresent(latency -> text.append(String.format(Locale.ROOT, "%9.1f ms", millis(latency))));
        for (KafkaError error : facts.errors()) {
            text.append(GAP).append(highlight.apply(error.name()));
        }
        text.append('\n');
        if (withMessages) {
            request(exchange).ifPresent(tree -> message(text, "request", tree));
            response(exchange).ifPresent(tree -> message(text, "response", tree));
        } else {
            records.lines(
                    exchange, redactor, line -> text.append(GAP).append(line).append('\n'));
        }
        return text.toString();
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(width - text.length());
    }

    private static double millis(Duration latency) {
        return latency.toNanos() / 1e6;
    }

    private void message(StringBuilder text, String name, MessageTree tree) {
        text.append(GAP).append(name).append(":\n");
        String body = tree.body()
                .map(fields -> AnswerText.of(registry, fields, highlight))
                .orElse("");
        text.append(body.indent(2 * GAP.length()));
        tree.failures()
                .forEach(failure -> text.append(GAP)
                        .append(GAP)
                        .append(highlight.apply("The bytes are wrong: " + failure))
                        .append('\n'));
    }

    private Optional<MessageTree> request(Exchange exchange) {
        return exchange.isToken() ? Optional.empty() : Optional.of(explainer.request(redactor.request(exchange)));
    }

    /** Nothing, too, for an API or version that nobody knows. */
    private Optional<MessageTree> response(Exchange exchange) {
        try {
            return exchange.isToken()
                    ? Optional.empty()
                    : redactor.answer(exchange)
                            .map(frame -> explainer.response(
                                    frame, exchange.id().apiKey(), exchange.id().apiVersion()));
        } catch (UnknownApiException | UnsupportedVersionException e) {
            return Optional.empty();
        }
    }

    /** The same for programs. */
    public ObjectNode json(Exchange exchange) {
        ExchangeFacts facts = ExchangeFacts.of(registry, exchange);
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("time", facts.time().toString())
                .put("client", facts.client())
                .put("clientId", facts.clientId())
                .put("api", facts.api())
                .put("apiKey", facts.apiKey())
                .put("version", facts.version())
                .put("requestBytes", facts.requestBytes())
                .put("responseBytes", facts.responseBytes().orElse(null))
                .put("latencyMs", facts.latency().map(ExchangeText::millis).orElse(null));
        ArrayNode errors = json.putArray("errors");
        facts.errors().forEach(error -> errors.add(error.name()));
        if (withMessages) {
            request(exchange).ifPresent(tree -> message(json, "request", tree));
            response(exchange).ifPresent(tree -> message(json, "response", tree));
        }
        records.addTo(json, exchange, redactor, numbers);
        return json;
    }

    private void message(ObjectNode json, String name, MessageTree tree) {
        tree.values()
                .ifPresent(values -> json.set(
                        name,
                        new JsonDecoder(tree.schema(), tree.version(), RecordsForm.BASE64, numbers).toJson(values)));
    }
}
