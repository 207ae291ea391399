/** Stores custom records in a topic. Its test dependencies are on the class path, as Surefire arranges them. */
module org.example.shop {
    requires static dev.wirecord.annotation;
    requires dev.wirecord.json;
    requires dev.wirecord.serde;

    provides dev.wirecord.codec.CodecProvider with
            org.example.shop.Codecs;
}
