package dev.wirecord.explorer.command.option;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.explorer.command.terminal.Paint;
import dev.wirecord.explorer.conversation.ExchangeText;
import dev.wirecord.explorer.json.NumbersForm;
import dev.wirecord.explorer.names.MessageNames;
import dev.wirecord.explorer.storage.FrameRecords;
import dev.wirecord.explorer.storage.TopicMessages;
import dev.wirecord.explorer.text.VisibleText;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Option;

/** Which exchanges a command prints, and how much of each. */
public final class ConversationOptions {

    @Option(
            names = "--only",
            paramLabel = "API",
            completionCandidates = Candidates.Apis.class,
            split = ",",
            description = "Of a conversation, show only these APIs, by name or key, with commas between them.")
    private List<String> only = List.of();

    @Option(
            names = "--trees",
            description =
                    "Of a conversation, also show what requests and responses say. Of a log segment, show each batch"
                            + " part by part.")
    private boolean trees;

    /** Returns whether any of these options was given. */
    public boolean isGiven() {
        return trees || !only.isEmpty();
    }

    /** Whether to show messages whole. */
    public boolean hasTrees() {
        return trees;
    }

    /**
     * Returns the filter for exchanges. It also learns topic ids, because --only usually hides Metadata responses.
     *
     * @throws dev.wirecord.explorer.names.UnknownNameException when an API that was asked for does not exist
     */
    public Predicate<Exchange> wanted(CodecRegistry registry, TopicMessages topics) {
        MessageNames names = new MessageNames(registry);
        Set<Integer> apis = only.stream().map(name -> names.api(name).apiKey()).collect(Collectors.toSet());
        FrameRecords records = new FrameRecords(registry, topics);
        return exchange -> {
            records.learnTopicIds(exchange);
            return apis.isEmpty() || apis.contains(exchange.id().apiKey());
        };
    }

    /** What prints an exchange, one at a time, if it is wanted. */
    public Consumer<Exchange> printer(
            CodecRegistry registry, TopicMessages topics, OutputOptions output, NumbersForm numbers) {
        Predicate<Exchange> wanted = wanted(registry, topics);
        ExchangeText text = new ExchangeText(
                registry, trees, numbers, error -> Paint.text(output.ansi(), error, Style.bold, Style.fg_red), topics);
        return exchange -> {
            if (wanted.test(exchange)) {
                print(exchange, text, output);
            }
        };
    }

    /** Line by line: clients speak at the same time, and their answers must not get into each other. */
    private static synchronized void print(Exchange exchange, ExchangeText text, OutputOptions output) {
        output.print(
                output.isJson() ? VisibleText.ofJson(text.json(exchange).toString()) + "\n" : text.lines(exchange));
    }
}
