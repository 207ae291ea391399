package dev.wirecord.processor.conversion;

import java.util.ArrayList;
import java.util.List;

/**
 * The component names of the {@code @KafkaValue} records in a conversion, from the outermost in.
 *
 * @param ofValue those around the field or its elements
 * @param ofKeys those around the keys of a map
 */
public record WrapperComponents(List<String> ofValue, List<String> ofKeys) {

    /** Finds the wrappers at any depth of a conversion. */
    public static WrapperComponents of(Conversion outermost) {
        WrapperComponents names = new WrapperComponents(new ArrayList<>(), new ArrayList<>());
        List<String> target = names.ofValue;
        for (Conversion each = outermost; each != null; each = AdapterNames.inner(each)) {
            if (each instanceof WrapperConversion wrapper) {
                target.add(wrapper.component());
            } else if (each instanceof MapConversion) {
                target = names.ofKeys;
            }
        }
        return names;
    }
}
