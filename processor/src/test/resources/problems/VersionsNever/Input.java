package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "2-4", flexible = "none")
    record QuotaRequest(
            @KafkaField(versions = "0-1") int retired,
            //                     ^ warning [VersionsNever] This field is never encoded, because it has versions 0-1, but Input.QuotaRequest has only 2-4. Remove the component if no other message uses it. Write "2+" only if those versions are unreleased.
            @KafkaField(versions = "none") int nowhere,
            //                     ^ warning [VersionsNever] This field is never encoded, because it has versions none, but Input.QuotaRequest has only 2-4. Remove the component if no other message uses it. Write "2+" only if those versions are unreleased.
            @SuppressWarnings("wirecord") @KafkaField(versions = "0-1") int meant,
            @KafkaField(versions = "0-2") int retiring) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-5", flexible = "0+")
    record Stock(@KafkaField(tagged = "none") int count) {}
    //                                ^ warning [VersionsNever] This field is never encoded, because it has `tagged = "none"`, and a field without `versions` exists only in the versions of `tagged`. Remove `tagged`. If Input.Stock was released without the field, also use `versions` to start the field in a new version.
}
