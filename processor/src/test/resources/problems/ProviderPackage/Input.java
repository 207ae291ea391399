import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "none")
    record QuotaRequest(int timeoutMs) {}
 // ^ [ProviderPackage] QuotaRequest is in the unnamed package, which the provider org.example.Codecs cannot import. Move the record into a package, or write `-Awirecord.provider=Codecs`.
}
