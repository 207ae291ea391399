/** A module that keeps its codecs to itself. */
open module org.example {
//   ^ warning [ProviderUnlisted] Module org.example does not provide its codecs, so `CodecRegistry.load()` will not find them. Write `provides dev.wirecord.codec.CodecProvider with org.example.QuotaRequestCodecProvider;`, and keep that name with `-Awirecord.provider=org.example.QuotaRequestCodecProvider`, because a default name can change when you add a message.
    requires static dev.wirecord.annotation;
    requires dev.wirecord.runtime;
}
