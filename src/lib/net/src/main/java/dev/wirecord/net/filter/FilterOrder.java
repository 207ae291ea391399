package dev.wirecord.net.filter;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.plan.EntityFields;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the filters that miss their requests, because an earlier {@link Filter#serve} handler responds to them. */
final class FilterOrder {

    private FilterOrder() {}

    /**
     * Returns one warning for each such filter.
     *
     * @param registry has the schemas that {@link Filter#authorize} reads
     */
    static List<String> warnings(List<Filter> filters, CodecRegistry registry) {
        List<String> warnings = new ArrayList<>();
        Set<Integer> servedKeys = new LinkedHashSet<>();
        for (int i = 0; i < filters.size(); i++) {
            Filter filter = filters.get(i);
            List<String> missed = servedKeys.stream()
                    .filter(apiKey -> appliesTo(filter, apiKey, registry))
                    .map(apiKey -> registry.request(apiKey).name())
                    .toList();
            if (!missed.isEmpty()) {
                String advice = filter instanceof ServedApi
                        ? "Use one handler for all versions, and check context.apiVersion() in it."
                        : "Add the filter before the handler.";
                warnings.add("Filter " + (i + 1) + " of " + filters.size() + " never gets a client's "
                        + String.join(" or ", missed)
                        + ", because an earlier Filter.serve handler takes all requests of its API. " + advice);
            }
            if (filter instanceof ServedApi<?, ?> served) {
                servedKeys.add(served.apiKey(registry));
            }
        }
        return warnings;
    }

    /**
     * Returns whether a filter is known to act on an API. A general filter does not declare its APIs, and
     * {@link Filter#allowClientApis()} follows a handler on purpose, to exempt the handler's API.
     */
    private static boolean appliesTo(Filter filter, int apiKey, CodecRegistry registry) {
        if (filter instanceof TypedAdapter<?, ?> typed) {
            return typed.apiKey(registry) == apiKey;
        }
        if (filter instanceof ServedApi<?, ?> served) {
            return served.apiKey(registry) == apiKey;
        }
        if (filter instanceof RecordFilter records) {
            return records.appliesTo(apiKey);
        }
        return filter instanceof AuthorizingFilter
                && (hasEntities(registry.request(apiKey).schema())
                        || hasEntities(registry.response(apiKey).schema()));
    }

    private static boolean hasEntities(MessageSchema message) {
        return IntStream.rangeClosed(
                        message.versions().lowest(), message.versions().highest())
                .anyMatch(version -> hasEntities(message, version, message.body()));
    }

    private static boolean hasEntities(MessageSchema message, int version, StructSchema struct) {
        return !EntityFields.of(message, version, struct).isEmpty()
                || struct.fields().stream()
                        .filter(field -> field.isPresent(version))
                        .map(FieldSchema::struct)
                        .anyMatch(nested -> nested != null && hasEntities(message, version, nested));
    }
}
