package dev.wirecord.explorer.command;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.explorer.command.option.BytesOptions;
import dev.wirecord.explorer.command.option.HelpOption;
import dev.wirecord.explorer.command.option.LongMessages;
import dev.wirecord.explorer.command.option.MessageOptions;
import dev.wirecord.explorer.command.option.NamesOption;
import dev.wirecord.explorer.command.terminal.ExitCodes;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.Recognition;
import dev.wirecord.explorer.json.JsonDecoder;
import dev.wirecord.explorer.json.JsonTexts;
import dev.wirecord.explorer.json.RecordsForm;
import dev.wirecord.explorer.storage.TopicMessages;
import dev.wirecord.schema.MessageType;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code wirecord decode}: bytes in, JSON out. */
@Command(
        name = "decode",
        header = "Decodes a message to JSON.",
        descriptionHeading = "%n",
        parameterListHeading = "%n",
        description = "Writes the body in the format of kafka-clients' JSON converters. The message name and"
                + " anything that JSON cannot represent, such as unknown tagged fields, go to standard error.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  wirecord decode -f request.bin",
            "  wirecord decode --response --api Heartbeat --version 4 -f response.bin",
            "  wirecord decode --body --api Heartbeat --version 0 000167 00000001 00016d",
            "  wirecord decode -f request.bin | wirecord encode Heartbeat --version 4"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {ExitCodes.SOUND_HELP, ExitCodes.WRONG_HELP, ExitCodes.USAGE_HELP})
public final class DecodeCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private HelpOption help;

    @Mixin
    private BytesOptions input;

    @Mixin
    private MessageOptions message;

    @Option(names = "--json", description = "Write JSON, which is the default.")
    private boolean json;

    @Option(
            names = "--records-size",
            description = "Write the size of record batches instead of their bytes, as in a broker's request log.")
    private boolean recordsSize;

    @Mixin
    private NamesOption names;

    @Override
    public Integer call() throws IOException {
        CodecRegistry registry = CodecRegistry.load();
        GivenBytes given = input.read(registry);
        Recognition found = message.explain(registry, LongMessages.whole(registry, TopicMessages.none()), given)
                .next();
        PrintWriter err = spec.commandLine().getErr();
        if (!found.isSound() || found.isGuess()) {
            String failure = found.isSound() || found.tree() == null
                    ? ""
                    : "; " + found.tree().failure();
            String judgement = found.isGuess() ? "are " : "are not valid as ";
            err.println("wirecord: the bytes " + judgement + found.name() + failure);
            found.advice().forEach(err::println);
            return ExitCodes.WRONG;
        }
        MessageTree tree = found.tree();
        err.println(tree.title());
        // A valid body covers all of its input, except for a version prefix, which the advice reports.
        boolean isData = tree.schema().type() == MessageType.DATA;
        if (isData) {
            found.advice().forEach(err::println);
        }
        sayWhatIsLeftOut(tree, isData ? tree.root().size() : given.bytes().length, err);
        RecordsForm form = recordsSize ? RecordsForm.SIZE : RecordsForm.BASE64;
        JsonDecoder decoder = new JsonDecoder(tree.schema(), tree.version(), form, names.form());
        spec.commandLine()
                .getOut()
                .println(JsonTexts.print(decoder.toJson(tree.values().orElseThrow())));
        return ExitCodes.SOUND;
    }

    private static void sayWhatIsLeftOut(MessageTree tree, int present, PrintWriter err) {
        tree.root()
                .walk()
                .filter(node -> node.kind() == NodeKind.UNKNOWN_TAGGED_FIELD)
                .forEach(unknown -> err.println("not in the JSON: " + unknown.path() + ", " + unknown.size()
                        + " bytes at " + unknown.offset()));
        int behind = present - tree.root().size();
        if (behind > 0) {
            err.println("not in the JSON: " + behind + " bytes after the frame");
        }
    }
}
