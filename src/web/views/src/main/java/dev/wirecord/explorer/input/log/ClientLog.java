package dev.wirecord.explorer.input.log;

import static java.util.Objects.requireNonNull;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.names.MessageNames;
import dev.wirecord.schema.MessageSchema;
import java.util.Optional;

/**
 * Parses the request and response log lines of the Java clients, which have the header and usually the whole message.
 * Log lines of other clients lack the message, and are detected in order to report that.
 */
public final class ClientLog implements BytesForm {

    private static final String HEADER = "RequestHeader(apiKey=";
    private static final String VERSION = ", apiVersion=";
    private static final String CLIENT = ", clientId=";
    private static final String CORRELATION = ", correlationId=";
    private static final String HEADER_VERSION = ", headerVersion=";

    /** What librdkafka writes: {@code Sent MetadataRequest (v4, 34 bytes @ 0, CorrId 2)}. */
    private static final String LIBRDKAFKA = "CorrId ";

    private final CodecRegistry registry;
    private final MessageNames names;

    public ClientLog(CodecRegistry registry) {
        this.registry = registry;
        this.names = new MessageNames(registry);
    }

    @Override
    public Optional<GivenBytes> read(String text) {
        int header = text.indexOf(HEADER);
        if (header < 0) {
            refuseLibrdkafka(text);
            return Optional.empty();
        }
        WrittenMessages messages = new WrittenMessages(registry);
        InputException unread = null;
        while (header >= 0) {
            int end = text.indexOf('\n', header);
            end = end < 0 ? text.length() : end;
            try {
                add(messages, text, header, end);
            } catch (InputException e) {
                unread = unread == null ? e : unread;
            }
            header = text.indexOf(HEADER, end);
        }
        if (messages.isEmpty() && unread != null) {
            throw unread;
        }
        if (unread != null) {
            messages.note(requireNonNull(unread.getMessage()));
        }
        return Optional.of(messages.given("the log of a Java client"));
    }

    private void add(WrittenMessages messages, String text, int from, int end) {
        // Searches end with the line: there may be many lines without what they look for.
        String line = text.substring(from, end);
        int version = line.indexOf(VERSION);
        int client = line.indexOf(CLIENT);
        int headerVersion = line.indexOf(HEADER_VERSION);
        int correlation = headerVersion < 0 ? -1 : line.lastIndexOf(CORRELATION, headerVersion);
        boolean isWhole = version >= 0 && client > version && correlation >= client;
        if (!isWhole) {
            throw InputException.at(text, from, "The request header is truncated.");
        }
        Api api = names.findAny(line.substring(HEADER.length(), version))
                .orElseThrow(() -> InputException.at(text, from, "The request header names an unknown API."));
        RequestId id = new RequestId(
                api.apiKey(),
                number(text, from + version + VERSION.length(), from + client),
                number(text, from + correlation + CORRELATION.length(), from + headerVersion));
        String clientId = line.substring(client + CLIENT.length(), correlation);
        int request = line.indexOf(api.name() + "RequestData(", headerVersion);
        int response = line.indexOf(api.name() + "ResponseData(", headerVersion);
        boolean isRequest = request >= 0;
        if (!isRequest && response < 0) {
            throw InputException.at(
                    text,
                    from,
                    "This line refers to " + api.name() + " v" + id.apiVersion() + " with correlation id "
                            + id.correlationId() + ", but does not contain the message. \"wirecord proxy\" shows it.");
        }
        try {
            MessageSchema schema = isRequest ? messages.request(id) : messages.response(id);
            DataText data = new DataText(text, from + (isRequest ? request : response), end, messages);
            byte[] body = ValueWriter.write(schema, id.apiVersion(), data.read(schema.body()));
            if (isRequest) {
                messages.addRequest(id, clientId.equals("null") ? null : clientId, body);
            } else {
                messages.addResponse(id, body);
            }
        } catch (KafkaCodecException e) {
            throw InputException.at(text, from, e.getMessage() + ".");
        }
    }

    private static int number(String text, int from, int to) {
        try {
            return Integer.parseInt(text.substring(from, to));
        } catch (NumberFormatException e) {
            throw InputException.at(text, from, "\"" + text.substring(from, to) + "\" is not a valid integer.");
        }
    }

    private static void refuseLibrdkafka(String text) {
        int correlation = text.indexOf(LIBRDKAFKA);
        int open = correlation < 0 ? -1 : text.lastIndexOf(" (v", correlation);
        int name = open < 0 ? -1 : text.lastIndexOf(' ', open - 1) + 1;
        if (name > 0 && (text.startsWith("Request", open - 7) || text.startsWith("Response", open - 8))) {
            int comma = text.indexOf(',', open);
            String version = text.substring(open + 2, comma < 0 ? correlation : Math.min(comma, correlation));
            throw InputException.at(
                    text,
                    name,
                    "librdkafka names " + text.substring(name, open) + " " + version.strip()
                            + " here, but does not log the message. \"wirecord proxy\" shows it.");
        }
    }
}
