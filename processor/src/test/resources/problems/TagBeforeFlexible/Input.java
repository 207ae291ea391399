package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "3+")
    record QuotaRequest(
            @KafkaField(versions = "1+", tag = 0) String rackId,
            //                                 ^ [TagBeforeFlexible] rackId is tagged from version 1, but Input.QuotaRequest is flexible only from version 3, and only flexible versions have tags. For a new field, write `versions = "3+"`. For a released untagged field, raise Input.QuotaRequest to "0-5" and write `versions = "1+"` and `tagged = "5+"`.
            @KafkaField(versions = "0+", tag = 1, tagged = "2+") String hostName,
            //                                             ^ [TagBeforeFlexible] hostName is tagged from version 2, but Input.QuotaRequest is flexible only from version 3, and only flexible versions have tags. For a new field, write `versions = "3+"` and `tagged = "3+"`. For a released untagged field, raise Input.QuotaRequest to "0-5" and write `versions = "0+"` and `tagged = "5+"`.
            @KafkaField(versions = "3+", tag = 2, flexible = "4+") String later,
            //                                               ^ [TagBeforeFlexible] later is tagged from version 3, but it has `flexible = "4+"`, and only flexible versions have tags. For a new field, write `flexible = "3+"`. If the field is already released, undo your edit instead.
            @KafkaField(versions = "3+", tag = 3, flexible = "none") String never) {}
            //                                               ^ [TagBeforeFlexible] never is tagged from version 3, but it has `flexible = "none"`, and only flexible versions have tags. For a new field, write `flexible = "3+"`. If the field is already released, undo your edit instead.

    @KafkaMessage(apiKey = 1001, versions = "0-4", flexible = "none")
    record OldRequest(@KafkaField(tag = 0, versions = "1-4") String rackId) {}
    //                                  ^ [TagBeforeFlexible] rackId is tagged from version 1, but Input.OldRequest has no flexible version, and only flexible versions have tags. Raise Input.OldRequest to "0-5" with `flexible = "5+"`. Then write `versions = "5+"` on a new field, or `versions = "1+"` and `tagged = "5+"` on a released untagged field. Make an existing version flexible only if it is unreleased, or to match an existing protocol.
}
