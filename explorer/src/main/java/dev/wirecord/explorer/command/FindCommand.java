package dev.wirecord.explorer.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.wirecord.explorer.command.option.HelpOption;
import dev.wirecord.explorer.command.option.OutputOptions;
import dev.wirecord.explorer.command.terminal.ExitCodes;
import dev.wirecord.explorer.command.terminal.TextTable;
import dev.wirecord.explorer.find.Finder;
import dev.wirecord.explorer.find.Findings;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.schemafiles.LoadedMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code wirecord find}: where something is. */
@Command(
        name = "find",
        header = "Finds APIs, fields, errors and KIPs by words in their names.",
        descriptionHeading = "%n",
        parameterListHeading = "%n",
        description = "A name must contain all words, ignoring case. The name of a request or response, such as"
                + " FetchRequest, finds its API, and so do \"Fetch v12\" and \"API key 1\". Errors are also found as by \"wirecord error\". KIPs are found by number, and by the words of the schemas that"
                + " mention them.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  wirecord find topic id               # messages with a topic id",
            "  wirecord find txn",
            "  wirecord find KIP-516",
            "  wirecord find rack --json | jq -r '.[] | select(.kind == \"field\") | .name'"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:At least one match.", "1:No match, or the output cannot be written.", "2:Unknown option."})
public final class FindCommand implements Callable<Integer> {

    /**
     * A line of what was found.
     *
     * @param kind what it is
     * @param name the name of the API, the message, the error or the proposal
     * @param text what there is to say of it
     */
    private record Line(String kind, String name, String text) {}

    @Mixin
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private HelpOption help;

    @Mixin
    private OutputOptions output;

    @Parameters(arity = "1..*", paramLabel = "WORD", description = "The search terms.")
    @SuppressWarnings("NullAway.Init") // picocli always sets it
    private List<String> words;

    @Override
    public Integer call() {
        String text = String.join(" ", words);
        List<Line> lines = lines(new Finder(LoadedMessages.effective()).find(text));
        if (lines.isEmpty()) {
            throw new InputException("no name contains \"" + text + "\"");
        }
        if (output.isJson()) {
            ArrayNode json = JsonNodeFactory.instance.arrayNode();
            lines.forEach(line -> json.addObject()
                    .put("kind", line.kind())
                    .put("name", line.name())
                    .put("text", line.text()));
            output.print(json);
        } else {
            TextTable table = new TextTable("KIND", "NAME", "");
            lines.forEach(line -> table.add(line.kind(), line.name(), line.text()));
            output.print(table);
        }
        return ExitCodes.SOUND;
    }

    private static List<Line> lines(Findings found) {
        List<Line> lines = new ArrayList<>();
        found.apis().forEach(api -> lines.add(new Line("api", api.name(), "key " + api.apiKey())));
        found.messages().forEach(message -> lines.add(new Line("message", message, "")));
        found.fields().forEach(field -> lines.add(new Line("field", field.message(), field.text())));
        found.errors().forEach(error -> lines.add(new Line("error", error.code() + " " + error, error.meaning())));
        found.proposals()
                .forEach(note -> lines.add(new Line("KIP", note.proposal(), note.message() + ": " + note.text())));
        return lines;
    }
}
