package dev.wirecord.frame;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.io.Input;
import dev.wirecord.io.Output;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.List;

/** The codecs of the {@link CancelApi}. They are written by hand, because the processor depends on this module. */
final class CancelCodecs implements CodecProvider {

    static final CodecRegistry REGISTRY = CodecRegistry.of(new CancelCodecs());

    private record Request(int ownCorrelationId, int cancelledCorrelationId) {}

    private record Response(int maxInFlightRequests) {}

    private final List<MessageCodec<?>> codecs = List.of(new RequestCodec(), new ResponseCodec());

    @Override
    public List<CodecEntry> entries() {
        return List.of(entry(codecs.get(0)), entry(codecs.get(1)));
    }

    private static CodecEntry entry(MessageCodec<?> codec) {
        return new CodecEntry(
                codec.type(),
                codec.apiKey(),
                codec.name(),
                codec.recordType().getName(),
                codec.versions(),
                codec.flexible());
    }

    @Override
    public MessageCodec<?> codec(int index) {
        return codecs.get(index);
    }

    private static final class RequestCodec extends MessageCodec<Request> {

        RequestCodec() {
            super(
                    Request.class,
                    CancelApi.REQUEST_NAME,
                    MessageType.REQUEST,
                    CancelApi.KEY,
                    Versions.range(0, 0),
                    Versions.NONE,
                    null);
        }

        @Override
        protected MessageSchema createSchema() {
            StructSchema body = StructSchema.of(
                    name(),
                    FieldSchema.of("OwnCorrelationId", ScalarType.INT32)
                            .about("A copy of the header's correlation id."),
                    FieldSchema.of("CancelledCorrelationId", ScalarType.INT32)
                            .about("The call to cancel, or -1 for none."));
            return schemaOf(List.of(), false, body, "Cancels a call of a custom API.");
        }

        @Override
        protected Request readMessage(Input in, int version) {
            return new Request(in.readInt32(), in.readInt32());
        }

        @Override
        protected int writeMessage(Output out, int at, Request request, int version) {
            return out.putInt32(out.putInt32(at, request.ownCorrelationId()), request.cancelledCorrelationId());
        }
    }

    private static final class ResponseCodec extends MessageCodec<Response> {

        ResponseCodec() {
            super(
                    Response.class,
                    "WirecordCancelResponse",
                    MessageType.RESPONSE,
                    CancelApi.KEY,
                    Versions.range(0, 0),
                    Versions.NONE,
                    null);
        }

        @Override
        protected MessageSchema createSchema() {
            StructSchema body = StructSchema.of(
                    name(),
                    FieldSchema.of("MaxInFlightRequests", ScalarType.INT32)
                            .about("The server's limit, or 0 if it declines."));
            return schemaOf(List.of(), false, body, "Confirms that the server has read a cancellation.");
        }

        @Override
        protected Response readMessage(Input in, int version) {
            return new Response(in.readInt32());
        }

        @Override
        protected int writeMessage(Output out, int at, Response response, int version) {
            return out.putInt32(at, response.maxInFlightRequests());
        }
    }
}
