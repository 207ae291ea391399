package dev.wirecord.explorer.command.option;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.command.StandardOutput;
import dev.wirecord.explorer.command.terminal.ExitCodes;
import dev.wirecord.explorer.command.terminal.Paint;
import dev.wirecord.explorer.command.terminal.TreePrinter;
import dev.wirecord.explorer.facts.DisplayValues;
import dev.wirecord.explorer.json.NumbersForm;
import dev.wirecord.explorer.storage.Report;
import dev.wirecord.explorer.storage.Selection;
import dev.wirecord.explorer.storage.StoredFiles;
import dev.wirecord.explorer.storage.TopicMessages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** The options for a broker's files, such as log segments and indexes. */
public final class StorageOptions {

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--from",
            paramLabel = "OFFSET",
            description = "For log segments, show records from this offset on.")
    private long from;

    /**
     * Explains a file or a log directory.
     *
     * @param topic the values of --topic; at most one
     * @param numbers how JSON shows error codes and enumerations
     * @param isWhole whether long keys and values are shown completely
     * @param atMost the maximum number of records shown per batch
     * @return the exit code
     */
    public int explain(
            Path path,
            List<String> topic,
            CodecRegistry registry,
            TopicMessages topics,
            OutputOptions output,
            NumbersForm numbers,
            boolean hasTrees,
            boolean isWhole,
            int atMost)
            throws IOException {
        if (topic.size() > 1) {
            throw new ParameterException(
                    spec.commandLine(), "--topic must be specified only once for a broker's files, but was " + topic);
        }
        boolean isJson = output.isJson();
        Report report = new Report(
                output.out(),
                spec.commandLine().getErr(),
                isJson,
                fault -> Paint.text(output.ansi(), fault, Style.bold, Style.fg_red),
                () -> !StandardOutput.isAbandoned());
        Selection selection = new Selection(
                topic.stream().findFirst(), from, isJson ? Integer.MAX_VALUE : atMost, isWhole, hasTrees, numbers);
        LongMessages messages =
                isWhole ? LongMessages.whole(registry, topics) : LongMessages.abridged(registry, topics, atMost);
        new StoredFiles(
                        registry,
                        selection,
                        report,
                        (batch, of) -> tree(batch, of, registry, messages, output, atMost),
                        topics)
                .explain(path);
        output.out().flush();
        return report.isWrong() ? ExitCodes.WRONG : ExitCodes.SOUND;
    }

    private static String tree(
            ByteBuffer batch,
            String topic,
            CodecRegistry registry,
            LongMessages messages,
            OutputOptions output,
            int atMost) {
        MessageTree tree = messages.explainer(batch.remaining()).batches(batch, topic);
        return new TreePrinter(output.ansi(), new DisplayValues(registry).in(tree), messages.grid(tree), atMost)
                .print();
    }
}
