package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "3+")
    record QuotaRequest(
            @KafkaField(versions = "5+") int timeoutMs,
            //                     ^ [VersionsOutsideMessage] This field has versions 5+, but Input.QuotaRequest has only 0-4, so the field is never encoded. Write `versions = "0-5"` on Input.QuotaRequest. Let the field start earlier only if that version was never released. If only other messages need the field, write `@SuppressWarnings("wirecord")` on it.
            @KafkaField(tagged = "6+", tag = 0) int throttleMs,
            //                   ^ [VersionsOutsideMessage] This field has versions 6+, but Input.QuotaRequest has only 0-4, so the field is never encoded. Write `versions = "0-6"` on Input.QuotaRequest. Let the field start earlier only if that version was never released. If only other messages need the field, write `@SuppressWarnings("wirecord")` on it.
            Entry entry) {}

    record Entry(@KafkaField(versions = "7", ignorable = true) String name) {}
    //                                  ^ [VersionsOutsideMessage] This field has versions 7, but Input.QuotaRequest has only 0-4, so the field is never encoded. Write `versions = "0-7"` on Input.QuotaRequest. Let the field start earlier only if that version was never released. If only other messages need the field, write `@SuppressWarnings("wirecord")` on it.
}
