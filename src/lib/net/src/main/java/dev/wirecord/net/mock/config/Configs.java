package dev.wirecord.net.mock.config;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.AlterConfigsRequest;
import dev.wirecord.kafka.AlterConfigsResponse;
import dev.wirecord.kafka.AlterConfigsResponseBuilder;
import dev.wirecord.kafka.AlterConfigsResponse_AlterConfigsResourceResponseBuilder;
import dev.wirecord.kafka.DescribeConfigsRequest;
import dev.wirecord.kafka.DescribeConfigsRequest.DescribeConfigsResource;
import dev.wirecord.kafka.DescribeConfigsResponse;
import dev.wirecord.kafka.DescribeConfigsResponse.DescribeConfigsResourceResult;
import dev.wirecord.kafka.DescribeConfigsResponse.DescribeConfigsResult;
import dev.wirecord.kafka.DescribeConfigsResponseBuilder;
import dev.wirecord.kafka.DescribeConfigsResponse_DescribeConfigsResourceResultBuilder;
import dev.wirecord.kafka.DescribeConfigsResponse_DescribeConfigsResultBuilder;
import dev.wirecord.kafka.DescribeConfigsResponse_DescribeConfigsSynonymBuilder;
import dev.wirecord.kafka.IncrementalAlterConfigsRequest;
import dev.wirecord.kafka.IncrementalAlterConfigsResponse;
import dev.wirecord.kafka.IncrementalAlterConfigsResponseBuilder;
import dev.wirecord.kafka.IncrementalAlterConfigsResponse_AlterConfigsResourceResponseBuilder;
import dev.wirecord.kafka.ListConfigResourcesRequest;
import dev.wirecord.kafka.ListConfigResourcesResponse;
import dev.wirecord.kafka.ListConfigResourcesResponseBuilder;
import dev.wirecord.kafka.ListConfigResourcesResponse_ConfigResourceBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Duplicates;
import dev.wirecord.net.mock.MockRequestContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lists, describes and alters the configs of all resource types. */
public final class Configs implements ApiHandler {

    private static final int FIRST_LIST_OF_ALL_TYPES = 1;

    /** The result of altering one resource. */
    private record Outcome(KafkaError error, @Nullable String message) {}

    private record Resource(byte type, String name) {}

    private final List<Configured> all;

    /** Creates the handler for the given resource types. */
    public Configs(List<Configured> all) {
        this.all = List.copyOf(all);
    }

    @Override
    public void serve(Apis apis) {
        apis.register(DescribeConfigsRequest.class, this::describe)
                .register(IncrementalAlterConfigsRequest.class, this::alter)
                .register(AlterConfigsRequest.class, this::replace)
                .register(ListConfigResourcesRequest.class, this::list);
    }

    @Override
    public void reset() {
        all.forEach(Configured::reset);
    }

    private Configured find(byte type) {
        return all.stream()
                .filter(each -> each.type().id() == type)
                .findFirst()
                .orElseThrow(() -> new ApiErrorException(
                        KafkaError.INVALID_REQUEST, "the mock does not support configs of resource type " + type));
    }

    private DescribeConfigsResponse describe(DescribeConfigsRequest request, MockRequestContext context) {
        return new DescribeConfigsResponseBuilder()
                .results(request.resources().stream()
                        .map(resource -> describe(resource, request, context))
                        .toList())
                .build();
    }

    private DescribeConfigsResult describe(
            DescribeConfigsResource resource, DescribeConfigsRequest request, MockRequestContext context) {
        DescribeConfigsResponse_DescribeConfigsResultBuilder result =
                new DescribeConfigsResponse_DescribeConfigsResultBuilder()
                        .resourceType(resource.resourceType())
                        .resourceName(resource.resourceName());
        try {
            List<String> keys = resource.configurationKeys();
            return result.configs(find(resource.resourceType()).describe(resource.resourceName(), context).stream()
                            .filter(setting -> keys == null
                                    || keys.isEmpty()
                                    || keys.contains(setting.definition().name()))
                            .map(setting -> describe(setting, request))
                            .toList())
                    .build();
        } catch (ApiErrorException e) {
            return result.errorCode(e.error().code())
                    .errorMessage(e.getMessage())
                    .build();
        }
    }

    private static DescribeConfigsResourceResult describe(Setting setting, DescribeConfigsRequest request) {
        List<Setting.Origin> synonyms = request.includeSynonyms() ? setting.origins() : List.of();
        return new DescribeConfigsResponse_DescribeConfigsResourceResultBuilder()
                .name(setting.definition().name())
                .value(normalize(setting, setting.value()))
                .readOnly(setting.isReadOnly())
                .configSource(setting.source())
                .configType(setting.definition().type().id())
                .documentation(
                        request.includeDocumentation() ? setting.definition().documentation() : null)
                .synonyms(synonyms.stream()
                        .map(origin -> new DescribeConfigsResponse_DescribeConfigsSynonymBuilder()
                                .name(origin.name())
                                .value(normalize(setting, origin.value()))
                                .source(origin.source())
                                .build())
                        .toList())
                .build();
    }

    private static @Nullable String normalize(Setting setting, @Nullable String value) {
        return value == null ? null : setting.definition().normalize(value);
    }

    private IncrementalAlterConfigsResponse alter(IncrementalAlterConfigsRequest request, MockRequestContext context) {
        Set<Resource> duplicates =
                Duplicates.keys(request.resources(), each -> new Resource(each.resourceType(), each.resourceName()));
        return new IncrementalAlterConfigsResponseBuilder()
                .responses(request.resources().stream()
                        .map(resource -> {
                            String name = resource.resourceName();
                            Outcome outcome = configure(
                                    new Resource(resource.resourceType(), name),
                                    duplicates,
                                    request.validateOnly(),
                                    context,
                                    kind -> Changes.apply(kind, kind.values(name, context), resource.configs()));
                            return new IncrementalAlterConfigsResponse_AlterConfigsResourceResponseBuilder()
                                    .resourceType(resource.resourceType())
                                    .resourceName(name)
                                    .errorCode(outcome.error().code())
                                    .errorMessage(outcome.message())
                                    .build();
                        })
                        .toList())
                .build();
    }

    private AlterConfigsResponse replace(AlterConfigsRequest request, MockRequestContext context) {
        Set<Resource> duplicates =
                Duplicates.keys(request.resources(), each -> new Resource(each.resourceType(), each.resourceName()));
        return new AlterConfigsResponseBuilder()
                .responses(request.resources().stream()
                        .map(resource -> {
                            Outcome outcome = configure(
                                    new Resource(resource.resourceType(), resource.resourceName()),
                                    duplicates,
                                    request.validateOnly(),
                                    context,
                                    kind -> values(kind, resource));
                            return new AlterConfigsResponse_AlterConfigsResourceResponseBuilder()
                                    .resourceType(resource.resourceType())
                                    .resourceName(resource.resourceName())
                                    .errorCode(outcome.error().code())
                                    .errorMessage(outcome.message())
                                    .build();
                        })
                        .toList())
                .build();
    }

    private static Map<String, String> values(Configured kind, AlterConfigsRequest.AlterConfigsResource resource) {
        if (kind.type() == ResourceType.BROKER_LOGGER) {
            throw new ApiErrorException(KafkaError.INVALID_REQUEST, "broker loggers require IncrementalAlterConfigs");
        }
        Map<String, String> values = new HashMap<>();
        for (AlterConfigsRequest.AlterableConfig config : resource.configs()) {
            if (config.value() == null) {
                throw new ApiErrorException(KafkaError.INVALID_REQUEST, config.name() + " must have a value");
            }
            if (values.put(config.name(), config.value()) != null) {
                throw new ApiErrorException(
                        KafkaError.INVALID_REQUEST, "duplicate config in the request: " + config.name());
            }
        }
        return values;
    }

    private Outcome configure(
            Resource resource,
            Set<Resource> duplicates,
            boolean isTrial,
            MockRequestContext context,
            Function<Configured, Map<String, String>> values) {
        try {
            if (duplicates.contains(resource)) {
                throw new ApiErrorException(
                        KafkaError.INVALID_REQUEST, "duplicate resource in the request: " + resource.name());
            }
            Configured kind = find(resource.type());
            if (kind.type() == ResourceType.TOPIC && resource.name().isEmpty()) {
                throw new ApiErrorException(KafkaError.INVALID_REQUEST, "topic name must not be empty");
            }
            kind.configure(resource.name(), values.apply(kind), isTrial, context);
            return new Outcome(KafkaError.NONE, null);
        } catch (ApiErrorException e) {
            return new Outcome(e.error(), e.getMessage());
        }
    }

    private ListConfigResourcesResponse list(ListConfigResourcesRequest request, MockRequestContext context) {
        List<Byte> wanted = context.version() < FIRST_LIST_OF_ALL_TYPES
                ? List.of(ResourceType.CLIENT_METRICS.id())
                : request.resourceTypes();
        if (!all.stream().map(kind -> kind.type().id()).toList().containsAll(wanted)) {
            throw new ApiErrorException(KafkaError.UNSUPPORTED_VERSION, "unknown resource type in " + wanted);
        }
        return new ListConfigResourcesResponseBuilder()
                .configResources(all.stream()
                        .filter(kind ->
                                wanted.isEmpty() || wanted.contains(kind.type().id()))
                        .flatMap(kind -> kind.names().stream()
                                .map(name -> new ListConfigResourcesResponse_ConfigResourceBuilder()
                                        .resourceName(name)
                                        .resourceType(kind.type().id())
                                        .build()))
                        .toList())
                .build();
    }
}
