package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1001, versions = "0-5", flexible = "2+")
    //                                                        ^ [LockMessageChanged] The flexible range of this message is locked as 3+, but is now 2+. Restore it; the first flexible version cannot change. If org.example.Input.EarlyRequest itself was never released, you can delete its block from wire.lock, but the messages of earlier builds may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
    record EarlyRequest() {}

    @KafkaMessage(apiKey = 1002, versions = "0-5", flexible = "4+")
    //                                                        ^ [LockMessageChanged] The flexible range of this message is locked as none, but is now 4+. Restore it; to make it flexible, write `flexible = "5+"`. If org.example.Input.LaterRequest itself was never released, you can delete its block from wire.lock, but the messages of earlier builds may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
    record LaterRequest() {}

    @KafkaMessage(apiKey = 905, type = MessageType.REQUEST, versions = "0-4")
    //                     ^ [LockMessageChanged] The API of this message is locked as request 1003, but is now request 905. Restore it; declare another record for the new type or API key. If org.example.Input.RenumberedRequest itself was never released, you can delete its block from wire.lock, but the messages of earlier builds may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
    record RenumberedRequest() {}

    @KafkaMessage(apiKey = 904, type = MessageType.REQUEST, versions = "0-5", flexible = "5+")
    record GrownRequest() {}
}
