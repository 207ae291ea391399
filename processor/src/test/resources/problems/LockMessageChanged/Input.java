package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 901, type = MessageType.REQUEST, versions = "0-5", flexible = "2+")
    //                                                                                   ^ [LockMessageChanged] The flexible range of this message is locked as 3+, but is now 2+. Restore it; the first flexible version cannot change. If it was never released, restore the block of org.example.Input.EarlyRequest in the wire lock from the last release, or delete the block to start again.
    record EarlyRequest() {}

    @KafkaMessage(apiKey = 902, type = MessageType.REQUEST, versions = "0-5", flexible = "4+")
    //                                                                                   ^ [LockMessageChanged] The flexible range of this message is locked as none, but is now 4+. Restore it; to make it flexible, write `flexible = "5+"`. If it was never released, restore the block of org.example.Input.LaterRequest in the wire lock from the last release, or delete the block to start again.
    record LaterRequest() {}

    @KafkaMessage(apiKey = 905, type = MessageType.REQUEST, versions = "0-4")
    //                     ^ [LockMessageChanged] The API of this message is locked as request 903, but is now request 905. Restore it; declare another record for the new type or API key. If it was never released, restore the block of org.example.Input.RenumberedRequest in the wire lock from the last release, or delete the block to start again.
    record RenumberedRequest() {}

    @KafkaMessage(apiKey = 904, type = MessageType.REQUEST, versions = "0-5", flexible = "5+")
    record GrownRequest() {}
}
