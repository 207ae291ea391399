package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.TaggedFields;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

@NullMarked
class Input {

    @KafkaMessage(apiKey = 500, versions = "0-4", flexible = "none")
    record QuotaRequest(
            @Nullable String name,
            //               ^ note [NullableIdle] name is never null in any version, but its type is nullable. Remove `@Nullable`, or start `nullable` in a new version. Write `nullable = "0+"` only if the field is unreleased.
            @KafkaField(versions = "2+") byte @Nullable [] raw,
            //                                             ^ note [NullableIdle] raw is never null in any version, but its type is nullable. Remove `@Nullable`, or start `nullable` in a new version. Write `nullable = "2+"` only if the field is unreleased.
            @KafkaField(versions = "1+") @Nullable List<Entry> entries,
            //                                                 ^ note [NullableIdle] entries is never null in any version, but its type is nullable. Remove `@Nullable`, or start `nullable` in a new version. Write `nullable = "1+"` only if the field is unreleased.
            @Nullable TaggedFields others,
            @SuppressWarnings("wirecord") @Nullable String meant,
            @KafkaField(nullable = "0+") @Nullable String said,
            String never) {}

    @NullUnmarked
    record Entry(@Nullable String unmarked) {}
    //                            ^ note [NullableIdle] unmarked is never null in any version, but its type is nullable. Remove `@Nullable`, or start `nullable` in a new version. Write `nullable = "0+"` only if the field is unreleased.
}
