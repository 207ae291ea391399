package dev.wirecord.explorer.command;

import dev.wirecord.explorer.mock.MockCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code wirecord mock}: a Kafka in memory, for clients in any language. */
@Command(
        name = "mock",
        header = "Runs a Kafka in memory, for tests of clients in any language.",
        descriptionHeading = "%n",
        description = {
            "It starts in an instant. Clients create topics by using them, as with Kafka.",
            "",
            "It is for tests: it listens on the loopback address alone, and nothing is kept when it ends. Ctrl-C ends it."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  wirecord mock",
            "  wirecord mock --port 19092 --brokers 3 --topic orders:6 --topic invoices",
            "  wirecord mock --load said.wirecord"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"1:A port is taken, or a file cannot be read.", ExitCodes.USAGE_HELP})
public final class MockCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private HelpOption help;

    @Option(
            names = {"-p", "--port"},
            paramLabel = "N",
            defaultValue = "9092",
            description = "The port of the first broker; others have the next ones. 0 for any that are free. Default:"
                    + " ${DEFAULT-VALUE}.")
    private int port;

    @Option(
            names = "--brokers",
            paramLabel = "N",
            defaultValue = "1",
            description = "How many brokers there are. Default: ${DEFAULT-VALUE}.")
    private int brokers;

    @Option(
            names = "--topic",
            paramLabel = "NAME[:PARTITIONS]",
            description = "Create a topic, with one partition unless you say more. Can be repeated.")
    private List<String> topics = List.of();

    @Option(
            names = "--load",
            paramLabel = "FILE",
            description = "Put the records of a recording by \"wirecord proxy\", or of a capture, into its topics.")
    private @Nullable Path recording;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (port < 0 || port > 0xffff) {
            throw refuse("--port is 0 to 65535, not " + port);
        }
        if (brokers < 1) {
            throw refuse("--brokers is 1 or more, not " + brokers);
        }
        LogLines.install(spec.commandLine().getErr());
        try (MockCluster kafka = MockCluster.start(brokers, port)) {
            topics.forEach(topic -> create(kafka, topic));
            PrintWriter out = spec.commandLine().getOut();
            if (recording != null) {
                out.println(
                        "Loaded " + kafka.load(recording, spec.commandLine().getErr()::println) + " record batches.");
            }
            out.println("Clients start at " + kafka.address() + ". Ctrl-C ends it.");
            if (out.checkError()) {
                return ExitCodes.WRONG;
            }
            new CountDownLatch(1).await();
            return ExitCodes.SOUND;
        }
    }

    private void create(MockCluster kafka, String topic) {
        int colon = topic.lastIndexOf(':');
        try {
            int partitions = colon < 0 ? 1 : Integer.parseInt(topic.substring(colon + 1));
            kafka.create(colon < 0 ? topic : topic.substring(0, colon), partitions);
        } catch (NumberFormatException e) {
            throw refuse("--topic is NAME or NAME:PARTITIONS, not " + topic);
        } catch (IllegalArgumentException e) {
            throw refuse("--topic " + topic + ": " + e.getMessage());
        }
    }

    private ParameterException refuse(String reason) {
        return new ParameterException(spec.commandLine(), reason);
    }
}
