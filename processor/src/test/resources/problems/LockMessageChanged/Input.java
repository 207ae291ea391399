package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1001, versions = "0-5", flexible = "2+")
    //                                                        ^ [LockMessageChanged] The flexible range of this message is locked as 3+, but is now 2+. Restore it; the first flexible version cannot change. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
    record EarlyRequest() {}

    @KafkaMessage(apiKey = 1002, versions = "0-5", flexible = "4+")
    //                                                        ^ [LockMessageChanged] The flexible range of this message is locked as none, but is now 4+. Restore it; to make it flexible, write `flexible = "5+"`. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
    record LaterRequest() {}

    @KafkaMessage(apiKey = 905, type = MessageType.REQUEST, versions = "0-4")
    //                     ^ [LockMessageChanged] The API of this message is locked as request 1003, but is now request 905. Restore it; declare another record for the new type or API key. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
    record RenumberedRequest() {}

    @KafkaMessage(apiKey = 904, type = MessageType.REQUEST, versions = "0-5", flexible = "5+")
    record GrownRequest() {}
}
