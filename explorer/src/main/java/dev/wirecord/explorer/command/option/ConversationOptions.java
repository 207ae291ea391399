package dev.wirecord.explorer.command.option;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.command.terminal.Paint;
import dev.wirecord.explorer.conversation.ExchangeSelector;
import dev.wirecord.explorer.conversation.ExchangeText;
import dev.wirecord.explorer.json.NumbersForm;
import dev.wirecord.explorer.names.MessageNames;
import dev.wirecord.explorer.storage.TopicMessages;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Option;

/** The options that select APIs and the level of detail, shared by all commands that list exchanges. */
public final class ConversationOptions {

    @Option(
            names = "--only",
            paramLabel = "API",
            completionCandidates = Candidates.Apis.class,
            split = ",",
            description = "Show only requests of these APIs: names or keys, separated by commas.")
    private List<String> only = List.of();

    @Option(
            names = "--trees",
            description =
                    "Also show the decoded requests and responses. For a log segment, show each batch field by field.")
    private boolean trees;

    /** Returns whether any of these options was given. */
    public boolean isGiven() {
        return trees || !only.isEmpty();
    }

    /** Returns whether to show decoded messages. */
    public boolean hasTrees() {
        return trees;
    }

    /**
     * Combines --only with the other filters.
     *
     * @throws dev.wirecord.explorer.names.UnknownNameException if an API does not exist
     */
    public ExchangeSelector selector(CodecRegistry registry, TopicMessages topics, FilterOptions filters) {
        MessageNames names = new MessageNames(registry);
        Set<Integer> apis = only.stream().map(name -> names.api(name).apiKey()).collect(Collectors.toSet());
        return new ExchangeSelector(registry, topics, filters.filter(apis));
    }

    /** Returns a printer with the level of detail that the options specify. */
    public ExchangePrinter printer(
            CodecRegistry registry, TopicMessages topics, OutputOptions output, NumbersForm numbers) {
        UnaryOperator<String> highlight = error -> Paint.text(output.ansi(), error, Style.bold, Style.fg_red);
        return new ExchangePrinter(new ExchangeText(registry, trees, numbers, highlight, topics), output);
    }
}
