package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-4", flexible = "3+")
    record QuotaRequest(
            @KafkaField(versions = "1+", tag = 0) String rackId,
            //                                 ^ [TagBeforeFlexible] Tagged fields require flexible versions, which start at 3 in Input.QuotaRequest, but versions start at 1. For a new field, write `versions = "3+"`. For a released untagged field, raise Input.QuotaRequest to "0-5" and write `versions = "1+"` and `tagged = "5+"`.
            @KafkaField(versions = "0+", tag = 1, tagged = "2+") String hostName,
            //                                             ^ [TagBeforeFlexible] Tagged fields require flexible versions, which start at 3 in Input.QuotaRequest, but `tagged` starts at 2. For a new field, write `versions = "3+"` and `tagged = "3+"`. For a released untagged field, raise Input.QuotaRequest to "0-5" and write `versions = "0+"` and `tagged = "5+"`.
            @KafkaField(versions = "3+", tag = 2, flexible = "4+") String later,
            //                                               ^ [TagBeforeFlexible] Tagged fields require flexible versions, but this field has `flexible = "4+"`. Restore the released attributes, or write `flexible = "3+"` if that changes no released version.
            @KafkaField(versions = "3+", tag = 3, flexible = "none") String never) {}
            //                                               ^ [TagBeforeFlexible] Tagged fields require flexible versions, but this field has `flexible = "none"`. Restore the released attributes, or write `flexible = "3+"` if that changes no released version.

    @KafkaMessage(apiKey = 901, type = MessageType.REQUEST, versions = "0-4")
    record OldRequest(@KafkaField(tag = 0, versions = "1-4") String rackId) {}
    //                                  ^ [TagBeforeFlexible] Tagged fields require flexible versions, but Input.OldRequest has none. Raise Input.OldRequest to "0-5" with `flexible = "5+"`. Then write `versions = "5+"` on a new field, or `versions = "1+"` and `tagged = "5+"` on a released untagged field. Make an existing version flexible only if it is unreleased, or to match an existing protocol.
}
