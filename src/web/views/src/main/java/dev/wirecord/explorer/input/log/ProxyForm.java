package dev.wirecord.explorer.input.log;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.names.MessageNames;
import dev.wirecord.explorer.names.VersionNames;
import dev.wirecord.schema.MessageSchema;
import java.util.Optional;
import java.util.OptionalInt;

/** Parses the output of {@code wirecord proxy --trees}, which prints the messages below each exchange. */
public final class ProxyForm implements BytesForm {

    private static final String REQUEST = "\n  request:\n";
    private static final String RESPONSE = "\n  response:\n";
    private static final String ARROW = " -> ";

    /** How far the fields of a message are from the beginning of the line. */
    private static final int INDENT = 4;

    private final CodecRegistry registry;
    private final MessageNames names;

    public ProxyForm(CodecRegistry registry) {
        this.registry = registry;
        this.names = new MessageNames(registry);
    }

    @Override
    public Optional<GivenBytes> read(String text) {
        String lines = text.replace("\r\n", "\n");
        if (!lines.contains(REQUEST) && !lines.contains(RESPONSE)) {
            return Optional.empty();
        }
        WrittenMessages messages = new WrittenMessages(registry);
        int next = exchange(lines, 0);
        while (next >= 0) {
            int from = next;
            next = exchange(lines, lines.indexOf('\n', from));
            add(messages, lines, from, next < 0 ? lines.length() : next);
        }
        messages.note("The output of wirecord proxy has no correlation ids: the headers are shown with 0.");
        return messages.isEmpty() ? Optional.empty() : Optional.of(messages.given("the lines of wirecord proxy"));
    }

    /** The beginning of the next line that has the sizes of an exchange; -1 when there is none. */
    private static int exchange(String text, int from) {
        int arrow = from < 0 ? -1 : text.indexOf(ARROW, from);
        while (arrow >= 0) {
            int start = text.lastIndexOf('\n', arrow) + 1;
            // Messages below the lines are indented, whatever their texts have.
            if (text.charAt(start) != ' ') {
                return start;
            }
            arrow = text.indexOf(ARROW, arrow + 1);
        }
        return -1;
    }

    private void add(WrittenMessages messages, String text, int from, int end) {
        int size = text.indexOf(ARROW, from);
        while (size > from && text.charAt(size - 1) != ' ') {
            size--;
        }
        String before = text.substring(from, size).stripTrailing();
        int behindName = before.lastIndexOf(" v");
        int name = behindName < 0 ? -1 : before.lastIndexOf(' ', behindName - 1);
        Optional<Api> api = name < 0 ? Optional.empty() : names.findAny(before.substring(name + 1, behindName));
        OptionalInt version = VersionNames.number(before.substring(behindName + 1));
        if (api.isEmpty() || version.isEmpty()) {
            return;
        }
        RequestId id = new RequestId(api.get().apiKey(), version.getAsInt(), 0);
        int open = before.indexOf('"');
        int close = before.lastIndexOf('"');
        String clientId = open < close ? before.substring(open + 1, close) : "";
        // Searches end with the exchange: there may be many without an answer.
        String exchange = text.substring(from, end);
        int request = exchange.indexOf(REQUEST);
        int response = exchange.indexOf(RESPONSE);
        try {
            if (request >= 0) {
                int start = from + request + REQUEST.length();
                messages.addRequest(id, clientId, body(messages, messages.request(id), id, text, start));
            }
            if (response >= 0) {
                int start = from + response + RESPONSE.length();
                messages.addResponse(id, body(messages, messages.response(id), id, text, start));
            }
        } catch (KafkaCodecException e) {
            throw InputException.at(text, from, e.getMessage() + ".");
        }
    }

    private static byte[] body(WrittenMessages messages, MessageSchema schema, RequestId id, String text, int from) {
        return ValueWriter.write(
                schema, id.apiVersion(), new TreesText(text, from, messages).read(schema.body(), INDENT));
    }
}
