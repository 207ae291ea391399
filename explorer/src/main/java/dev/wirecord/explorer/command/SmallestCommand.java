package dev.wirecord.explorer.command;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.ByteGrid;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.explorer.command.option.HelpOption;
import dev.wirecord.explorer.command.option.OutputOptions;
import dev.wirecord.explorer.command.option.TargetOptions;
import dev.wirecord.explorer.command.terminal.ExitCodes;
import dev.wirecord.explorer.command.terminal.TreePrinter;
import dev.wirecord.explorer.facts.DisplayValues;
import dev.wirecord.explorer.input.ChosenMessage;
import dev.wirecord.explorer.json.TreeJson;
import dev.wirecord.explorer.schemafiles.LoadedMessages;
import dev.wirecord.schema.MessageSchema;
import java.nio.ByteBuffer;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code wirecord smallest}: a sample of a message. */
@Command(
        name = "smallest",
        header = "Shows a sample of a message.",
        descriptionHeading = "%n",
        parameterListHeading = "%n",
        description = "Shows the smallest message that has every field, as bytes and as a tree: numbers are zero,"
                + " strings are empty, every array has one element, and tagged fields are omitted.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  wirecord smallest AddOffsetsToTxn",
            "  wirecord smallest Fetch --version 12 --response",
            "  wirecord smallest ConsumerProtocolSubscription"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {ExitCodes.SOUND_HELP, ExitCodes.UNWRITTEN_HELP, ExitCodes.USAGE_HELP})
public final class SmallestCommand implements Callable<Integer> {

    @Mixin
    private HelpOption help;

    @Mixin
    private TargetOptions target;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() {
        ChosenMessage chosen = target.chosen();
        CodecRegistry registry = chosen.registry(LoadedMessages.effective());
        MessageSchema schema = chosen.schema(registry);
        MessageTree tree = tree(registry, schema, chosen.version(schema));
        if (output.isJson()) {
            output.print(TreeJson.of(tree));
        } else {
            MessageTree named = new DisplayValues(registry).in(tree);
            output.print(new TreePrinter(output.ansi(), named, ByteGrid.of(named), Integer.MAX_VALUE).print());
        }
        return ExitCodes.SOUND;
    }

    private static MessageTree tree(CodecRegistry registry, MessageSchema schema, int version) {
        Explainer explainer = new Explainer(registry);
        int key = schema.apiKey();
        return switch (schema.type()) {
            case REQUEST -> explainer.request(ByteBuffer.wrap(SmallestMessage.request(registry, key, version)));
            case RESPONSE ->
                explainer.response(ByteBuffer.wrap(SmallestMessage.response(registry, key, version)), key, version);
            default -> explainer.body(schema, version, SmallestMessage.body(schema, version));
        };
    }
}
