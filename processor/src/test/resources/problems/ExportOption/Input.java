package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Quota(int size) {}
 // ^ [ExportOption] wirecord.export must name a directory, but was empty. Pass `-Awirecord.export=<directory>`, or remove the option.
}
