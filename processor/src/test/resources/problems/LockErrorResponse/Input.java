package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = 900, versions = "0", flexible = "0+")
    record TrackResponse(
            Status status) {}
            //     ^ [LockNameNew] CANCELLED is new in status, but released readers of version 0 reject it, because they have no @KafkaUnknown fallback. Upgrade all readers before you write it. In wire.lock, add the line `"CANCELLED"` below the line of Status in the block of org.example.Input.TrackResponse, and indent it by two more spaces than that line. If old clients must keep working, give status a type with only its old constants, and add `@KafkaField(versions = "1+", ignorable = true) Optional<Input.Status> newStatus`, with `versions = "0-1"` on TrackResponse and its request. The handler must keep setting status, because old clients get only that field. Read status when newStatus has its default, because released programs set only status; see "Add a second field" in the manual's evolution.md.
            //     ^ note [LockErrorResponse] CANCELLED is new in status, and the server writes it into an error response that has this field, although no handler sets it. Released clients then get a decoding error in place of the server's error. Write `defaultValue = "DELIVERED"` in the field's @KafkaField.

    enum Status { DELIVERED, CANCELLED }
}
