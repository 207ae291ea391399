package dev.wirecord.explorer.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explain.FieldPaths;
import dev.wirecord.explorer.command.option.Candidates;
import dev.wirecord.explorer.command.option.HelpOption;
import dev.wirecord.explorer.command.option.JsonInput;
import dev.wirecord.explorer.command.option.LoginOptions;
import dev.wirecord.explorer.command.option.NamesOption;
import dev.wirecord.explorer.command.option.OutputOptions;
import dev.wirecord.explorer.command.option.RecordOptions;
import dev.wirecord.explorer.command.option.TemplateOption;
import dev.wirecord.explorer.command.option.TlsOptions;
import dev.wirecord.explorer.command.terminal.ExitCodes;
import dev.wirecord.explorer.facts.CustomNames;
import dev.wirecord.explorer.json.EncodedJson;
import dev.wirecord.explorer.json.JsonTemplate;
import dev.wirecord.explorer.names.MessageArguments;
import dev.wirecord.explorer.names.MessageNames;
import dev.wirecord.explorer.names.VersionNames;
import dev.wirecord.explorer.schemafiles.LoadedMessages;
import dev.wirecord.explorer.send.Broker;
import dev.wirecord.explorer.send.ClientSecurity;
import dev.wirecord.explorer.storage.TopicMessages;
import dev.wirecord.logical.MessageAbout;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code wirecord send}: asks a broker, and shows what it says. */
@Command(
        name = "send",
        header = "Sends a request to a broker and shows the response.",
        descriptionHeading = "%n",
        parameterListHeading = "%n",
        description = {
            "Fields that the JSON omits have their defaults. The name of the response and the"
                    + " descriptions of its error codes go to standard error.",
            "",
            "The request is sent once, to the first server that completes the handshake and authentication."
                    + " Produce with acks 0, the default, has no response. ApiVersions reports wirecord as the client"
                    + " software, because brokers reject an empty name.",
            "",
            "Secrets come from files or environment variables, because other users can read arguments."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  wirecord send localhost:9092 Metadata",
            "  wirecord send localhost:9092 Metadata '{\"topics\": null}'     # all topics",
            "  wirecord send localhost:9092 DescribeGroups '{\"groups\": [\"orders\"]}'",
            "  wirecord send localhost:9092 CreateTopics --template > topics.json",
            "  wirecord send localhost:9092 CreateTopics -f topics.json",
            "  wirecord send localhost:9092 ApiVersions --json | jq '.apiKeys[].apiKey'",
            "  wirecord send kafka.example.com:9093 DescribeCluster \\",
            "      --command-config client.properties",
            "  wirecord send kafka.example.com:9093 DescribeCluster --tls \\",
            "      --sasl SCRAM-SHA-512 --user alice --password-file password.txt"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The response has no error.",
            "1:The response has an error, the broker is unreachable or does not respond, or the input is" + " invalid.",
            "2:Unknown option, name or version, or the broker does not support it."
        })
public final class SendCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private HelpOption help;

    @Parameters(
            index = "0",
            paramLabel = "HOST:PORT",
            description = "The broker, or a comma-separated list of bootstrap servers to try in turn.")
    @SuppressWarnings("NullAway.Init") // picocli always sets it
    private String address;

    @Parameters(
            index = "1",
            paramLabel = "NAME|KEY",
            completionCandidates = Candidates.Apis.class,
            description = "An API name, ignoring case, or key.")
    @SuppressWarnings("NullAway.Init") // picocli always sets it
    private String api;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "JSON",
            description = "The request, in the format that \"wirecord encode\" takes; - for standard input.")
    private @Nullable String text;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Read the JSON from a file.")
    private @Nullable Path file;

    @Option(
            names = {"-v", "--version"},
            paramLabel = "N",
            completionCandidates = Candidates.Versions.class,
            description = "The API version. Default: the highest that the broker supports and that can represent the"
                    + " request.")
    private @Nullable String version;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "30",
            description = "The connect timeout for each server, and the request timeout. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init") // picocli always sets it
    private BigDecimal timeout;

    @Mixin
    private TemplateOption template;

    @Mixin
    private TlsOptions tls;

    @Mixin
    private LoginOptions login;

    @Mixin
    private OutputOptions output;

    @Mixin
    private RecordOptions decoding;

    @Mixin
    private NamesOption names;

    @Override
    public Integer call() throws IOException {
        CodecRegistry registry = LoadedMessages.effective();
        MessageNames messages = new MessageNames(registry);
        String selected = MessageArguments.ofApi(messages, api);
        MessageSchema request = messages.message(selected, MessageType.REQUEST);
        MessageSchema response = messages.message(selected, MessageType.RESPONSE);
        Versions versions = versions(request, response);
        if (template.isGiven(text != null || file != null)) {
            int latest = versions.highest();
            boolean isCustom = CustomNames.isCustom(registry, request);
            JsonNode json = JsonTemplate.of(request, latest, isCustom).setAll(defaults(request));
            String name = messages.api(api).name();
            boolean isUnique = MessageArguments.selects(messages, name, request)
                    && MessageArguments.selects(messages, name, response);
            template.print(
                    request,
                    latest,
                    json,
                    "wirecord send " + address + " " + (isUnique ? name : selected) + " -f FILE");
            return ExitCodes.SOUND;
        }
        boolean mayUseDraft =
                (version != null && !VersionNames.isLatest(version)) || !CustomNames.isCustom(registry, request);
        Versions negotiable = mayUseDraft ? versions : withoutDraft(withoutDraft(versions, request), response);
        TopicMessages topics = decoding.resolve(registry);
        JsonNode json = json(request);
        try (Broker broker = connect()) {
            EncodedJson encoded = EncodedJson.best(request, broker.common(request, negotiable), json);
            Optional<ByteBuffer> answer = broker.send(request, encoded.version(), encoded.body());
            int exitCode = new AnswerPrinter(registry, topics, output, names.form(), spec.commandLine())
                    .print(request.apiKey(), encoded.version(), answer);
            decoding.warnAboutUnseen(topics);
            return exitCode;
        }
    }

    private static ObjectNode defaults(MessageSchema request) {
        ObjectNode defaults = JsonNodeFactory.instance.objectNode();
        if (request.apiKey() == ApiKeys.API_VERSIONS) {
            // Brokers refuse clients that do not say what they are, which is the schema's default.
            defaults.put("clientSoftwareName", "wirecord");
            defaults.put("clientSoftwareVersion", WirecordVersion.release());
            // A custom request with this API key may have other fields.
            defaults.retain(request.body().fields().stream()
                    .filter(field -> field.type() == ScalarType.STRING)
                    .map(field -> FieldPaths.component(field.name()))
                    .toList());
        }
        return defaults;
    }

    private JsonNode json(MessageSchema request) throws IOException {
        ObjectNode defaults = defaults(request);
        if (text == null && file == null) {
            // It is not read unasked, as in a loop of a shell it has what comes next.
            if (System.in.available() > 0) {
                spec.commandLine()
                        .getErr()
                        .println("Standard input is not sent. Add - after the API to send its JSON.");
            }
            return defaults;
        }
        JsonNode json = JsonInput.read(spec, text, file);
        return json instanceof ObjectNode members ? defaults.setAll(members) : json;
    }

    private Broker connect() throws IOException {
        Duration limit = limit();
        ClientSecurity security = tls.forClient(login.credentials());
        try {
            return security.connect(address, limit);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    private Versions versions(MessageSchema request, MessageSchema response) {
        if (version == null || VersionNames.isLatest(version)) {
            return request.versions().intersect(response.versions());
        }
        int forced = VersionNames.version(request, version);
        return Versions.range(forced, forced);
    }

    /** Excludes a draft, because the server can have another layout for that version. */
    private Versions withoutDraft(Versions versions, MessageSchema message) {
        int draft = message.versions().highest();
        if (!MessageAbout.hasDraft(message) || !versions.contains(draft)) {
            return versions;
        }
        if (versions.lowest() == draft) {
            throw new ParameterException(
                    spec.commandLine(),
                    message.name() + " has only a draft version. If the server has the same draft, add --version "
                            + draft);
        }
        return Versions.range(versions.lowest(), draft - 1);
    }

    private Duration limit() {
        long millis = timeout.movePointRight(3)
                .min(BigDecimal.valueOf(Long.MAX_VALUE))
                .longValue();
        if (millis <= 0) {
            throw new ParameterException(
                    spec.commandLine(), "--timeout must be at least 0.001 seconds, but was " + timeout);
        }
        return Duration.ofMillis(millis);
    }
}
