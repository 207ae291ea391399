package dev.wirecord.serde;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Warns about misspelled configs. They are not errors, because a later release may define them. */
final class UnknownConfigs {

    // The configs for values come first, so that they win a tie.
    private static final List<String> KNOWN = List.of(
            WirecordSerde.VALUE_TOPICS_CONFIG,
            WirecordSerde.VALUE_CLASS_CONFIG,
            WirecordSerde.VALUE_VERSION_CONFIG,
            WirecordSerde.VALUE_FALLBACK_DESERIALIZER_CONFIG,
            WirecordSerde.VALUE_FALLBACK_FORMAT_CONFIG,
            WirecordSerde.VALUE_FALLBACK_TOPICS_CONFIG,
            WirecordSerde.VALUE_TYPE_HEADER_CONFIG,
            DryRunSerializer.SERIALIZER_CONFIG,
            DryRunSerializer.DESERIALIZER_CONFIG,
            DryRunSerializer.SAMPLE_INTERVAL_CONFIG,
            WirecordSerde.KEY_TOPICS_CONFIG,
            WirecordSerde.KEY_CLASS_CONFIG,
            WirecordSerde.KEY_VERSION_CONFIG);

    // Static, because an application configures many serializers from the same properties.
    private static final Warnings WARNINGS = new Warnings();

    private UnknownConfigs() {}

    static void warn(Set<?> names) {
        for (Object each : names) {
            if (each instanceof String name && name.startsWith("wirecord.") && !KNOWN.contains(name)) {
                WARNINGS.once(
                        name, () -> "Unknown config " + name + " is ignored. Did you mean " + nearest(name) + "?");
            }
        }
    }

    private static String nearest(String name) {
        return Collections.max(KNOWN, Comparator.comparingInt(known -> sharedEnds(known, name)));
    }

    /** Counts the characters that both names have before and after the part in which they differ. */
    private static int sharedEnds(String known, String name) {
        int limit = Math.min(known.length(), name.length());
        int start = 0;
        while (start < limit && known.charAt(start) == name.charAt(start)) {
            start++;
        }
        int end = 0;
        while (start + end < limit && known.charAt(known.length() - 1 - end) == name.charAt(name.length() - 1 - end)) {
            end++;
        }
        return start + end;
    }
}
