package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "3+")
    record QuotaRequest(
            @KafkaField(versions = "3+", tag = 0) String rackId,
            @KafkaField(versions = "3+", tag = 9) String zone,
            //                                 ^ [TagGap] Tag 9 leaves 5 to 8 unused, but tags below 100 must run from 0 without gaps. To match an existing protocol, declare the fields of the lower tags too. If a tagged component was deleted, restore it unchanged, with `@KafkaField(tag = 5)`, in a nested @KafkaRetired record. Write `tag = 3` only if neither tag was ever released.
            @KafkaField(versions = "3+", tag = 4) String cellar,
            //                                 ^ [TagGap] Tag 4 leaves 1 and 2 unused, but tags below 100 must run from 0 without gaps. To match an existing protocol, declare the fields of the lower tags too. If a tagged component was deleted, restore it unchanged, with `@KafkaField(tag = 1)`, in a nested @KafkaRetired record. Write `tag = 2` only if neither tag was ever released.
            @KafkaField(versions = "3+", tag = 3) String hostName) {}
            //                                 ^ [TagGap] Tag 3 leaves 1 and 2 unused, but tags below 100 must run from 0 without gaps. To match an existing protocol, declare the fields of the lower tags too. If a tagged component was deleted, restore it unchanged, with `@KafkaField(tag = 1)`, in a nested @KafkaRetired record. Write `tag = 1` only if neither tag was ever released.

    @KafkaMessage(apiKey = 1001, versions = "0", flexible = "0+")
    record OneRequest(@KafkaField(tag = 1) String rackId) {}
    //                                  ^ [TagGap] Tag 1 leaves 0 unused, but tags below 100 must run from 0 without gaps. To match an existing protocol, declare the fields of the lower tags too. If a tagged component was deleted, restore it unchanged, with `@KafkaField(tag = 0)`, in a nested @KafkaRetired record. Write `tag = 0` only if neither tag was ever released.
}
