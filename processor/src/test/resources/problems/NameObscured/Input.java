package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Quota(int limit) {}
 // ^ [NameObscured] Generated code must refer to dev.wirecord.io.Input, but the type org.example.dev obscures the first part of that name. Rename the type or the package.
}

class dev {}
