package dev.wirecord.explorer.command;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.command.option.BytesOutput;
import dev.wirecord.explorer.command.option.FrameOptions;
import dev.wirecord.explorer.command.option.HelpOption;
import dev.wirecord.explorer.command.option.JsonInput;
import dev.wirecord.explorer.command.option.PrefixOptions;
import dev.wirecord.explorer.command.option.TargetOptions;
import dev.wirecord.explorer.command.option.TemplateOption;
import dev.wirecord.explorer.command.terminal.ExitCodes;
import dev.wirecord.explorer.facts.CustomNames;
import dev.wirecord.explorer.input.ChosenMessage;
import dev.wirecord.explorer.json.JsonEncoder;
import dev.wirecord.explorer.json.JsonTemplate;
import dev.wirecord.explorer.names.MessageArguments;
import dev.wirecord.explorer.names.MessageNames;
import dev.wirecord.explorer.schemafiles.LoadedMessages;
import dev.wirecord.json.internal.WriteRanges;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code wirecord encode}: JSON in, bytes out. */
@Command(
        name = "encode",
        header = "Encodes JSON to the bytes of a message.",
        descriptionHeading = "%n",
        parameterListHeading = "%n",
        description = "The JSON has the format of kafka-clients' JSON converters. The body is printed in hex;"
                + " --frame adds the size prefix and header, --prefixed the version of a record value."
                + " Custom messages may use readable forms, such as 19.99 and ISO 8601 times.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  wirecord encode FindCoordinator --version 0 '{\"key\": \"group\"}'",
            "  wirecord encode Heartbeat --template > heartbeat.json",
            "  wirecord encode Heartbeat --frame -f heartbeat.json -o request.bin",
            "  wirecord decode -f request.bin | wirecord encode Heartbeat --version 3",
            "  wirecord encode Order --schemas schemas --prefixed --delimiter @END@ \\",
            "      -f orders.jsonl | kcat -P -b localhost:9092 -t orders -D @END@"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {ExitCodes.SOUND_HELP, ExitCodes.WRONG_HELP, ExitCodes.USAGE_HELP})
public final class EncodeCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private HelpOption help;

    @Mixin
    private TargetOptions target;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "JSON",
            description = "The message as JSON. Default, or for -: standard input.")
    private String text;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Read the JSON from a file.")
    private Path file;

    @Mixin
    private TemplateOption template;

    @Mixin
    private FrameOptions frame;

    @Mixin
    private PrefixOptions prefix;

    @Mixin
    private BytesOutput output;

    @Override
    public Integer call() throws IOException {
        ChosenMessage chosen = target.chosen();
        CodecRegistry registry = LoadedMessages.effective();
        MessageSchema schema = chosen.schema(chosen.registry(registry));
        Optional<Versions> range = prefix.isGiven() ? prefix.range(schema, target.version()) : Optional.empty();
        int version =
                range.map(versions -> WriteRanges.highest(schema, versions)).orElseGet(() -> chosen.version(schema));
        if (template.isGiven(text != null || file != null)) {
            boolean isCustom = CustomNames.isCustom(registry, schema);
            String next = next(arguments(chosen, chosen.registry(registry), schema), version);
            template.print(schema, version, JsonTemplate.of(schema, version, isCustom), next);
            return ExitCodes.SOUND;
        }
        if (prefix.isGiven()) {
            prefix.write(schema, target.version(), JsonInput.text(spec, text, file), output);
            return ExitCodes.SOUND;
        }
        byte[] body = new JsonEncoder(schema, version).encode(JsonInput.read(spec, text, file));
        output.write(frame.around(schema, version, body));
        return ExitCodes.SOUND;
    }

    /** Returns the message's name, or the user's own arguments if that name does not select the message. */
    private static String arguments(ChosenMessage chosen, CodecRegistry registry, MessageSchema schema) {
        return MessageArguments.selects(new MessageNames(registry), schema.name(), schema)
                ? schema.name()
                : chosen.name().replace('$', '.') + (chosen.type() == MessageType.RESPONSE ? " --response" : "");
    }

    private String next(String message, int version) {
        if (prefix.isGiven()) {
            String range = target.version() == null ? "" : " --version " + target.version();
            return "wirecord encode " + message + " --prefixed" + range + " -f FILE";
        }
        return "wirecord encode " + message + " --version " + version + " -f FILE";
    }
}
