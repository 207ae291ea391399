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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    private static final Path README = Path.of(System.getProperty("wirecord.root"), "README.md");
    private static final Path PAGES = Path.of(System.getProperty("wirecord.root"), "src/site/explorer.md");
    private static final List<Path> MANUAL = Stream.of(
                    "command", "lookup", "bytes", "send", "command-proxy", "command-mock", "command-custom")
            .map(page -> PAGES.resolveSibling(page + ".md"))
            .toList();
    private static final Path STORAGE = Path.of(System.getProperty("wirecord.root"), "src/site/storage.md");
    private static final String PROMPT = "$ ";
    private static final String COMMAND = PROMPT + "wirecord ";
    private static final Pattern ENDLESS = Pattern.compile("\\$ wirecord (proxy|mock)\\b");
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
    void examplesPrintWhatStandsBelowThem() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path page : MANUAL) {
            lines.addAll(Files.readAllLines(page));
        }
        List<String> run = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            boolean hasOutput = line.startsWith(COMMAND)
                    && !lines.get(i + 1).startsWith(PROMPT)
                    && !lines.get(i + 1).startsWith("```");
            // Pipes and files are a shell's, and proxy and mock do not end.
            if (hasOutput
                    && !line.contains(" | ")
                    && !line.contains(" -f ")
                    && !ENDLESS.matcher(line).lookingAt()) {
                Run example = Run.of(arguments(line));
                assertEquals(output(lines, i + 1), (example.err() + example.out()).stripTrailing(), line);
                run.add(line);
            }
        }
        assertTrue(run.size() >= 6, run::toString);
    }

    /** Also of the examples that need a shell, files or somebody's cluster. */
    @Test
    void examplesHaveOptionsThatExist() throws IOException {
        List<String> examples = new ArrayList<>();
        List<Path> pages = new ArrayList<>(List.of(README, PAGES, PAGES.resolveSibling("captures.md"), STORAGE));
        pages.addAll(MANUAL);
        for (Path page : pages) {
            examples.addAll(Files.readAllLines(page).stream()
                    .filter(line -> line.startsWith(COMMAND))
                    .map(line -> line.replaceFirst(" [|>] .*", ""))
                    .toList());
        }
        examples.forEach(example -> Wirecord.commandLine().parseArgs(arguments(example)));
        assertTrue(examples.size() >= 20, examples::toString);
    }

    @Test
    void theRequestOfTheReadmeIsExplained() throws IOException {
        String line = Files.readAllLines(README).stream()
                .filter(each -> each.startsWith("wirecord explain "))
                .findFirst()
                .orElseThrow();

        assertTrue(Run.of(arguments(PROMPT + line)).expect(0).out().contains("ApiVersionsRequest v0"));
    }

    private String[] arguments(String line) {
        return ARGUMENT.matcher(line.substring(COMMAND.length()))
                .results()
                .map(ManualTest::unquoted)
                .map(argument -> argument.equals(BROKER) ? server.address() : argument)
                .toArray(String[]::new);
    }

    private static String unquoted(MatchResult argument) {
        return IntStream.rangeClosed(1, argument.groupCount())
                .mapToObj(argument::group)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }

    private static String output(List<String> lines, int from) {
        int to = from;
        while (!lines.get(to).startsWith("```") && !lines.get(to).startsWith(PROMPT)) {
            to++;
        }
        return String.join("\n", lines.subList(from, to)).stripTrailing();
    }
}
