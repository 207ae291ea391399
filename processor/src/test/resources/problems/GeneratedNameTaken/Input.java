package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "none")
    record QuotaRequest(int timeoutMs, Entry entry) {}
 // ^ [GeneratedNameTaken] The processor must generate the class Input_QuotaRequestCodec for QuotaRequest, but a class with that name already exists. Rename one of the two.

    record Entry(String key) {}
}

class Input_QuotaRequestCodec {}

class Input_EntryBuilder {}
