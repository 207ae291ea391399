package dev.wirecord.explorer.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;

/** Builds Produce requests with many or long records. */
public final class ProduceFrames {

    private static final Frames FRAMES = new Frames(CodecRegistry.load());

    private ProduceFrames() {}

    /** Returns a frame with {@code records} records in each batch; {@code values} gets their numbers across all batches. */
    public static byte[] of(Compression compression, int batches, int records, IntFunction<String> values) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int b = 0; b < batches; b++) {
            RecordBatchBuilder batch = new RecordBatchBuilder().compression(compression);
            for (int i = 0; i < records; i++) {
                batch.append(0, null, values.apply(b * records + i).getBytes(UTF_8));
            }
            ByteBuffer built = batch.build().buffer();
            byte[] bytes = new byte[built.remaining()];
            built.get(bytes);
            all.writeBytes(bytes);
        }
        return FRAMES.encodeRequest(
                new RequestHeader(0, 9, 1, "me"),
                new ProduceRequestBuilder()
                        .acks((short) -1)
                        .topicData(List.of(new ProduceRequest_TopicProduceDataBuilder()
                                .name("orders")
                                .partitionData(List.of(new ProduceRequest_PartitionProduceDataBuilder()
                                        .records(Records.of(all.toByteArray()))
                                        .build()))
                                .build()))
                        .build());
    }
}
