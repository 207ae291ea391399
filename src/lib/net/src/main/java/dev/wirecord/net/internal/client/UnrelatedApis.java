package dev.wirecord.net.internal.client;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.plan.StructPlan;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Recognizes a custom API that shares only its key with one of Kafka's. A user's own records of a Kafka API can have any
 * names and Java types, so this compares their wire layouts.
 */
final class UnrelatedApis {

    private UnrelatedApis() {}

    /** Returns whether a registry has a custom API whose layout differs from that of Kafka's API in the same version. */
    static boolean isUnrelated(CodecRegistry registry, int apiKey, int version) {
        if (!Catalog.isCustom(registry, apiKey) || !bothHave(registry, apiKey, version, Api::request)) {
            return false;
        }
        if (!layout(Catalog.REGISTRY.request(apiKey), version).equals(layout(registry.request(apiKey), version))) {
            return true;
        }
        // A response record may omit the last fields, because connections ignore trailing bytes.
        return bothHave(registry, apiKey, version, Api::response)
                && !layout(Catalog.REGISTRY.response(apiKey), version)
                        .startsWith(layout(registry.response(apiKey), version));
    }

    private static boolean bothHave(
            CodecRegistry registry, int apiKey, int version, Function<Api, Optional<CodecEntry>> message) {
        return Stream.of(Catalog.REGISTRY, registry)
                .allMatch(each -> each.api(apiKey)
                        .flatMap(message)
                        .filter(entry -> entry.versions().contains(version))
                        .isPresent());
    }

    private static String layout(MessageCodec<?> codec, int version) {
        return (codec.flexible().contains(version) ? "flexible " : "classic ")
                + layout(MessagePlan.of(codec, version).body());
    }

    /** Lists the sizes of the untagged fields. For example, an int32 and an array of strings are {@code 4,[-1,]}. */
    private static String layout(StructPlan struct) {
        StringBuilder layout = new StringBuilder();
        for (FieldPlan field : struct.fields()) {
            if (field.index() >= 0) {
                StructPlan nested = field.struct();
                String value = nested == null ? field.valueSize() + "," : layout(nested);
                layout.append(field.isArray() ? "[" + value + "]" : value);
            }
        }
        return layout.toString();
    }
}
