package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-4")
    record QuotaRequest(int size) {}
 // ^ [LockMessageGone] org.example.Gone is locked, but no @KafkaMessage or @KafkaEvent record has that name. Restore the record and its annotation, or edit its block in wire.lock: rename it if the record was renamed, move it to the wire lock of the module that now has the record, or delete it to retire the message. The type header of stored records has the old name, so a renamed event needs `name = "Gone"` in its annotation, unless it sets a name already.
}
