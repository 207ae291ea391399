package org.example.orders;

import dev.wirecord.annotation.KafkaEvent;
import java.util.Locale;
import lombok.experimental.UtilityClass;

/** The methods of its adapter are static only after Lombok has run. */
@KafkaEvent(byName = false, adapters = OrderShipped.Locales.class)
public record OrderShipped(Locale language) {

    @UtilityClass
    class Locales {
        String toWire(Locale locale) {
            return locale.toLanguageTag();
        }

        Locale fromWire(String tag) {
            return Locale.forLanguageTag(tag);
        }
    }
}
