package dev.wirecord.explorer.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explorer.command.option.Candidates;
import dev.wirecord.explorer.command.option.HelpOption;
import dev.wirecord.explorer.command.option.OutputOptions;
import dev.wirecord.explorer.command.terminal.ExitCodes;
import dev.wirecord.explorer.command.terminal.Paint;
import dev.wirecord.explorer.command.terminal.TextTable;
import dev.wirecord.explorer.facts.ErrorOrigin;
import dev.wirecord.explorer.names.ErrorNames;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code wirecord error}: what an error means. */
@Command(
        name = "error",
        header = "Explains an error code.",
        descriptionHeading = "%n",
        parameterListHeading = "%n",
        description = "Without an argument it lists all errors.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  wirecord error 42",
            "  wirecord error NOT_COORDINATOR",
            "  wirecord error TopicExistsException",
            "  wirecord error --json | jq -r '.[] | select(.retriable) | .name'"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {ExitCodes.SOUND_HELP, ExitCodes.UNWRITTEN_HELP, "2:Unknown option or error."})
public final class ErrorCommand implements Callable<Integer> {

    @Mixin
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private HelpOption help;

    @Mixin
    private OutputOptions output;

    @Parameters(
            arity = "0..*",
            paramLabel = "CODE|NAME",
            completionCandidates = Candidates.Errors.class,
            description = "Error codes, error names, exceptions of Kafka's Java clients, librdkafka's messages,"
                    + " or a log line that contains one of them.")
    private List<String> errors = List.of();

    @Override
    public Integer call() {
        List<KafkaError> chosen = errors.isEmpty() ? List.of(KafkaError.values()) : chosen();
        if (output.isJson()) {
            ArrayNode json = JsonNodeFactory.instance.arrayNode();
            chosen.forEach(error -> json.add(json(error)));
            output.print(json);
        } else if (errors.isEmpty()) {
            output.print(table(chosen));
        } else {
            chosen.forEach(this::print);
        }
        return ExitCodes.SOUND;
    }

    /** One error for each argument, or one for all of them where they are its words. */
    private List<KafkaError> chosen() {
        boolean areWords =
                errors.stream().anyMatch(each -> ErrorNames.find(each).isEmpty());
        return (areWords ? ErrorNames.find(String.join(" ", errors)) : Optional.<KafkaError>empty())
                .map(List::of)
                .orElseGet(() -> errors.stream().map(ErrorNames::error).toList());
    }

    private void print(KafkaError error) {
        String name = Paint.text(output.ansi(), error.code() + " " + error, Style.bold);
        ErrorOrigin origin = ErrorOrigin.of(error);
        output.print(name + ": " + error.meaning() + "\n");
        if (error != KafkaError.NONE) {
            output.print((error.isRetriable() ? "Retriable" : "Not retriable") + ", " + origin.exception() + " in Java"
                    + (origin.release().isEmpty() ? "" : ", since Kafka " + origin.release()) + ".\n");
        }
    }

    private static TextTable table(List<KafkaError> all) {
        TextTable table = new TextTable("CODE", "NAME", "RETRIABLE", "MEANING");
        for (KafkaError error : all) {
            table.add(
                    String.format(Locale.ROOT, "%4d", error.code()),
                    error.name(),
                    error.isRetriable() ? "yes" : "no",
                    error.meaning());
        }
        return table;
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private static ObjectNode json(KafkaError error) {
        ErrorOrigin origin = ErrorOrigin.of(error);
        return JsonNodeFactory.instance
                .objectNode()
                .put("code", error.code())
                .put("name", error.name())
                .put("retriable", error.isRetriable())
                .put("exception", orNull(origin.exception()))
                .put("since", orNull(origin.release()))
                .put("meaning", error.meaning());
    }
}
