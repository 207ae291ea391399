package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(@KafkaField(versions = "3+") Outer outer) {}

    record Outer(
            @KafkaField(versions = "0-2") Inner inner,
            //                     ^ [StructNever] inner is never encoded, because it has versions 0-2, but the enclosing record has only versions 3-4 of Input.QuotaRequest. Remove the component if no other message uses it. Write "3+" only if those versions are unreleased.
            @KafkaField(versions = "0-3") Inner other) {}

    record Inner(int id) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-5", flexible = "0+")
    record Stock(@KafkaField(tagged = "none") Shelf shelf) {}
    //                                ^ [StructNever] shelf is never encoded, because it has `tagged = "none"`, and a field without `versions` exists only in the versions of `tagged`. Remove `tagged`. If Input.Stock was released without the field, also use `versions` to start the field in a new version.

    record Shelf(int id) {}
}
