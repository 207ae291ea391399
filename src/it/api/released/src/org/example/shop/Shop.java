package org.example.shop;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.NegotiatedVersions;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.explain.TextRenderer;
import dev.wirecord.frame.FrameDecoder;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseBrokerBuilder;
import dev.wirecord.record.Compression;
import dev.wirecord.record.DecompressionLimits;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.RecordCursor;
import dev.wirecord.record.RecordHeader;
import dev.wirecord.record.Records;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.Int32List;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import dev.wirecord.type.Uuids;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/** Uses Wirecord as programs do, and prints what it sees. */
public final class Shop {

    private final CodecRegistry registry;
    private final Frames frames;

    private Shop(CodecRegistry registry) {
        this.registry = registry;
        this.frames = new Frames(registry);
    }

    /** Runs everything; it takes no arguments. */
    public static void main(String[] arguments) {
        Shop shop = new Shop(CodecRegistry.load(Shop.class.getClassLoader()));
        shop.lookUp();
        shop.exchange();
        shop.refuse();
        shop.batches();
        shop.explain();
        shop.kafka();
        shop.bytes();
    }

    private static ShipRequest request() {
        return new ShipRequestBuilder()
                .order(new UUID(1, 2))
                .depot("north")
                .note("fragile")
                .lines(List.of(
                        new ShipRequest.Line("bolt", (short) 12, List.of(5L, 6L)),
                        new ShipRequest_LineBuilder()
                                .article("nut")
                                .quantity((short) 3)
                                .build()))
                .shelves(new int[] {4, 5})
                .gate(65_000)
                .express(true)
                .weight(2.5)
                .label(ByteBuffer.wrap(new byte[] {1, 2, 3}))
                .log(new RecordBatchBuilder()
                        .append(1000, bytes("k"), bytes("v"))
                        .build())
                .address(new ShipRequest.Address("Main St", 9))
                .priority((byte) 1)
                .taggedFields(TaggedFields.of(TaggedField.of(9, (byte) 8)))
                .build();
    }

    private void lookUp() {
        MessageCodec<ShipRequest> codec = registry.codec(ShipRequest.class);
        say(
                codec,
                codec.versions(),
                codec.flexible(),
                codec.apiKey(),
                codec.type(),
                codec == ShipRequestCodec.INSTANCE);
        CodecEntry entry = registry.entry(MessageType.RESPONSE, 1001);
        say(entry.name(), entry.recordName(), entry.versions());
        Api api = registry.api(1001).orElseThrow();
        say(api.name(), api.apiKey(), api.request().isPresent(), api.response().isPresent());
        NegotiatedVersions versions = registry.negotiate(List.of(new ApiVersionRange(1001, 0, 2)));
        say(versions.get(1001), versions.find(1002).isPresent());
        say(
                CodecRegistry.of(ShipRequestCodec.INSTANCE).entries().size(),
                CodecRegistry.of().apis());
        say(CodecRegistry.of(new KafkaCodecs()).with(ShipRequestCodec.INSTANCE).request(1001, 1));
        MessageSchema schema = codec.schema();
        for (FieldSchema field : schema.body().fields()) {
            say(field.name(), field.versions(), field.isTagged(2));
        }
    }

    private void exchange() {
        ShipRequest request = request();
        for (int version = 3; version >= 2; version--) {
            ShipRequest sent = version == 3
                    ? request
                    : ShipRequestBuilder.from(request)
                            .address(new ShipRequestBuilder().build().address())
                            .build();
            byte[] bytes = frames.encodeRequest(new RequestHeader(1001, version, 5, "shop"), sent);
            say(version, hex(bytes));
            RequestFrame<?> frame = frames.decodeRequest(ByteBuffer.wrap(bytes));
            ShipRequest read = (ShipRequest) frame.body();
            say(
                    frame.header().correlationId(),
                    frame.header().clientId(),
                    read.note(),
                    read.lines(),
                    read.deadlineMs());
            say(read.shelves().length, read.gate(), read.taggedFields(), read.address(), read.billing());
            say(ShipRequest_LineIndex.of(read.lines()).find("nut"));
        }
        byte[] answer = frames.encodeResponse(
                1001,
                3,
                new ResponseHeader(5),
                new ShipResponseBuilder().parcels(List.of("p1")).build());
        List<ByteBuffer> received = new FrameDecoder().feed(ByteBuffer.wrap(answer));
        ResponseFrame<?> response = frames.decodeResponse(received.get(0), 1001, 3);
        say(received.size(), response.header().correlationId(), response.body());
    }

    private void refuse() {
        VersionedCodec<ShipRequest> codec = registry.codec(ShipRequest.class).at(1);
        refused(UnsupportedVersionException.class, () -> codec.encode(request()));
        refused(UnsupportedVersionException.class, () -> codec.codec().at(9));
        refused(
                InvalidValueException.class,
                () -> codec.encode(
                        ShipRequestBuilder.from(request()).depot(null).build()));
        refused(MalformedMessageException.class, () -> codec.decode(new byte[] {1, 2}));
        refused(UnknownApiException.class, () -> registry.request(2000, 0));
    }

    private static void refused(Class<? extends RuntimeException> kind, Runnable call) {
        try {
            call.run();
            say("not refused");
        } catch (RuntimeException e) {
            say("refused", kind.isInstance(e));
        }
    }

    private void batches() {
        Records records = new RecordBatchBuilder()
                .compression(Compression.GZIP)
                .baseOffset(40)
                .producer(9, (short) 1, 7)
                .append(2000, bytes("key"), bytes("value"), List.of(RecordHeader.of("h", "x")))
                .append(2001, null, bytes("other"))
                .build();
        for (RecordBatch batch : records.withLimits(DecompressionLimits.DEFAULT)) {
            say(batch.compression(), batch.baseOffset(), batch.lastOffset(), batch.recordCount(), batch.producerId());
            for (Record record : batch.requireValid()) {
                say(
                        record.offset(),
                        record.timestamp(),
                        text(record.key()),
                        text(record.value()),
                        record.headers().size());
            }
            try (RecordCursor cursor = batch.cursor()) {
                while (cursor.next()) {
                    say(cursor.index(), cursor.sequence(), cursor.valueLength());
                }
            }
        }
    }

    private void explain() {
        Explainer explainer = new Explainer(registry);
        byte[] smallest = SmallestMessage.request(registry, 1001, 1);
        MessageTree tree = explainer.request(ByteBuffer.wrap(smallest));
        say(
                tree.isSound(),
                tree.title(),
                tree.root().size(),
                tree.body().orElseThrow().children().size());
        say(TextRenderer.render(tree).lines().count() > 10);
        say(SchemaPrinter.print(registry.codec(ShipResponse.class).schema()).contains("Parcels"));
    }

    private void kafka() {
        HeartbeatRequest heartbeat =
                new HeartbeatRequestBuilder().groupId("orders").generationId(5).build();
        KafkaRequest<?> request = heartbeat;
        say(hex(frames.encodeRequest(new RequestHeader(12, 4, 1, "me"), request)));
        MetadataResponse metadata = new MetadataResponseBuilder()
                .brokers(List.of(new MetadataResponse_MetadataResponseBrokerBuilder()
                        .nodeId(1)
                        .host("h")
                        .port(9092)
                        .build()))
                .build();
        MetadataResponse read = registry.codec(MetadataResponse.class)
                .at(12)
                .decode(registry.codec(MetadataResponse.class).at(12).encode(metadata));
        say(read.brokers().get(0).host(), read.equals(metadata));
    }

    private void bytes() {
        ByteWriter out = new ByteWriter();
        out.writeInt32(7);
        out.writeCompactString("caf\u00e9");
        out.writeUnsignedVarint(300);
        out.writeUuid(Uuids.ZERO);
        ByteReader in = ByteReader.of(out.toByteArray(), ReadProfile.KAFKA, ReadLimits.DEFAULT.withMaxArrayElements(5));
        say(in.readInt32(), in.readCompactString().length(), in.readUnsignedVarint(), in.readUuid(), in.remaining());
        say(Int32List.of(1, 2), Versions.parse("2+").contains(3), Uuids.toBase64(new UUID(1, 2)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? "none" : StandardCharsets.UTF_8.decode(bytes).toString();
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    private static void say(Object... words) {
        StringBuilder line = new StringBuilder();
        for (Object word : words) {
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        System.out.println(line);
    }
}
