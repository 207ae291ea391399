package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explorer.Wirecord;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseBrokerBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseTopicBuilder;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.support.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The examples of the manual do what the manual says. */
class ManualTest {

    private static final List<Page> MANUAL = Stream.concat(
                    Stream.of("command", "bytes", "send", "command-custom")
                            .map(page -> Page.read("reference/" + page + ".md")),
                    Stream.of(CommandExamples.read("examples.txt")))
            .toList();
    private static final String COMMAND = "wirecord ";
    private static final Pattern ENDLESS = Pattern.compile("wirecord (proxy|mock)\\b");
    private static final Pattern ARGUMENT = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");

    /** The broker that the examples ask. */
    private static final String BROKER = "localhost:9092";

    private final KafkaServer server = KafkaServer.start();

    @BeforeEach
    void answerAsTheManualSays() {
        server.on(MetadataRequest.class)
                .answer(request -> new MetadataResponseBuilder()
                        .brokers(List.of(new MetadataResponse_MetadataResponseBrokerBuilder()
                                .nodeId(1)
                                .host("localhost")
                                .port(9092)
                                .build()))
                        .clusterId("5L6g3nShT-eMCtK--X86sw")
                        .controllerId(1)
                        .topics(request.topics().stream()
                                .map(topic -> new MetadataResponse_MetadataResponseTopicBuilder()
                                        .errorCode(KafkaError.UNKNOWN_TOPIC_OR_PARTITION.code())
                                        .name(topic.name())
                                        .build())
                                .toList())
                        .build());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void examplesPrintWhatStandsBelowThem() {
        List<String> run = new ArrayList<>();
        for (Page.Command command : commands(MANUAL)) {
            String line = command.line();
            // Pipes and files are a shell's, and proxy and mock do not end.
            if (!command.output().isEmpty()
                    && !line.contains(" | ")
                    && !line.contains(" -f ")
                    && !ENDLESS.matcher(line).lookingAt()) {
                Run example = Run.of(arguments(line));
                assertEquals(command.output(), (example.err() + example.out()).stripTrailing(), line);
                run.add(line);
            }
        }
        assertTrue(run.size() >= 6, run::toString);
    }

    /** Also of the examples that need a shell, files or somebody's cluster. */
    @Test
    void examplesHaveOptionsThatExist() {
        List<Page> pages = new ArrayList<>(List.of(
                Page.readme(),
                Page.read("reference/explorer.md"),
                Page.read("reference/captures.md"),
                Page.read("reference/findings.md"),
                Page.read("reference/storage.md")));
        pages.addAll(MANUAL);
        List<String> examples = commands(pages).stream()
                .map(command -> command.line().replaceFirst(" [|>] .*", ""))
                .toList();
        examples.forEach(example -> Wirecord.commandLine().parseArgs(arguments(example)));
        assertTrue(examples.size() >= 20, examples::toString);
    }

    @Test
    void pipesFromKcatHaveOptionsThatExist() {
        List<String> examples = MANUAL.stream()
                .flatMap(page -> page.commands().stream())
                .map(Page.Command::line)
                .filter(line -> line.startsWith("kcat -C "))
                .map(line -> line.substring(line.indexOf(COMMAND)))
                .toList();

        examples.forEach(example -> Wirecord.commandLine().parseArgs(arguments(example)));
        assertTrue(examples.size() >= 3, examples::toString);
    }

    @Test
    void theRequestOfTheReadmeIsExplained() {
        String line = Page.readme()
                .text()
                .replace("java -jar explorer/target/wirecord.jar ", COMMAND)
                .lines()
                .filter(each -> each.startsWith("wirecord explain "))
                .findFirst()
                .orElseThrow();

        assertTrue(Run.of(arguments(line)).expect(0).out().contains("ApiVersionsRequest v0"));
    }

    private String[] arguments(String line) {
        return ARGUMENT.matcher(line.substring(COMMAND.length()))
                .results()
                .map(ManualTest::unquoted)
                .map(argument -> argument.equals(BROKER) ? server.address() : argument)
                .map(argument -> argument.equals("target/schemas") ? Market.SCHEMAS : argument)
                .toArray(String[]::new);
    }

    private static String unquoted(MatchResult argument) {
        return IntStream.rangeClosed(1, argument.groupCount())
                .mapToObj(argument::group)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }

    private static List<Page.Command> commands(List<Page> pages) {
        return pages.stream()
                .flatMap(page -> page.commands().stream())
                .filter(command -> command.line().startsWith(COMMAND))
                .toList();
    }
}
