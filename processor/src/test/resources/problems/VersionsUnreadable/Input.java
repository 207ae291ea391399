package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0..4", flexible = ">=3")
    //                                      ^ [VersionsUnreadable] "0..4" is not a valid version range. Write "0-4".
    //                                                         ^ [VersionsUnreadable] ">=3" is not a valid version range. Write "3+" or "none".
    record QuotaRequest(
            @KafkaField(versions = "3-1") int first,
            //                     ^ [VersionsUnreadable] "3-1" is not a valid version range. Write "1-3".
            @KafkaField(versions = "1+", nullable = "all") String second,
            //                                      ^ [VersionsUnreadable] "all" is not a valid version range. Write "0-4", "0+", "0" or "none".
            @KafkaField(tagged = "40000+", tag = 0) int third,
            //                   ^ [VersionsUnreadable] "40000+" is not a valid version range. Write "0+".
            @KafkaField(flexible = "") String fourth,
            //                     ^ [VersionsUnreadable] "" is not a valid version range. Remove `flexible` here, because the message's `flexible` applies to all of its fields. Write "none" only for a length that is never compact.
            @KafkaField(tagged = "true") String fifth,
            //                   ^ [VersionsUnreadable] "true" is not a valid version range. Remove `tagged`. A new tagged field needs `tag = 388979`.
            Entry entry) {}

    @KafkaStruct(versions = "5-")
    //                      ^ [VersionsUnreadable] "5-" is not a valid version range. Write "5-9", "5+", "5" or "none".
    record Entry(@KafkaField(versions = " 1+") int id) {}
    //                                  ^ [VersionsUnreadable] " 1+" is not a valid version range. Write "1-5", "1+", "1" or "none".

    @KafkaStruct(versions = "none, really")
    //                      ^ [VersionsUnreadable] "none, really" is not a valid version range. Write "0-4", "0+", "0" or "none".
    record Unused(int id) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0,1,2", flexible = "2,1")
    //                                                ^ [VersionsUnreadable] "0,1,2" is not a valid version range. Write "0-2".
    //                                                                    ^ [VersionsUnreadable] "2,1" is not a valid version range. Write "1+" or "none".
    record Listed(int id) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-5", flexible = "0+")
    record Gaps(
            @KafkaField(versions = "0-1,3+") int returning,
            //                     ^ [VersionsUnreadable] "0-1,3+" is not a valid version range. Write a single range without gaps. If the field is removed in one version and returns in a later one, declare a separate field for each range.
            @KafkaField(versions = "4, 0..2") int unordered,
            //                     ^ [VersionsUnreadable] "4, 0..2" is not a valid version range. Write a single range without gaps. If the field is removed in one version and returns in a later one, declare a separate field for each range.
            @KafkaField(versions = "0 2") int spaced,
            //                     ^ [VersionsUnreadable] "0 2" is not a valid version range. Write a single range without gaps. If the field is removed in one version and returns in a later one, declare a separate field for each range.
            @KafkaField(nullable = "0 and 2+") String note,
            //                     ^ [VersionsUnreadable] "0 and 2+" is not a valid version range. Write a single range without gaps.
            @KafkaField(versions = "0-1,2+") int adjacent,
            //                     ^ [VersionsUnreadable] "0-1,2+" is not a valid version range. Write "0+".
            @KafkaField(versions = "0-3,1,4") int overlapping) {}
            //                     ^ [VersionsUnreadable] "0-3,1,4" is not a valid version range. Write "0-4".
}
