package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

@KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "none")
public record QuotaRequest(int timeoutMs) {}
//     ^ [ProviderModule] javac compiles several modules at once, and cannot tell which of them gets the list of codecs. Pass `--default-module-for-created-files=shop` to javac. If another module has messages too, compile it separately.
