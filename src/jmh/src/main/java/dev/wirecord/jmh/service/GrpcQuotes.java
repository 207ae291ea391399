package dev.wirecord.jmh.service;

import dev.wirecord.jmh.service.Proto.QuoteRequest;
import dev.wirecord.jmh.service.Proto.QuoteResponse;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.Executors;
import java.util.function.LongConsumer;

/**
 * The service with grpc-java, through the calls that its generated stubs make. Both sides use the direct executor, so that
 * handlers and callbacks run on the I/O threads, as they do with Wirecord. A blocking handler gets a virtual thread for each call.
 */
public final class GrpcQuotes extends QuoteService {

    private static final MethodDescriptor<QuoteRequest, QuoteResponse> QUOTE =
            MethodDescriptor.<QuoteRequest, QuoteResponse>newBuilder()
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("service.Quotes/Quote")
                    .setRequestMarshaller(ProtoUtils.marshaller(QuoteRequest.getDefaultInstance()))
                    .setResponseMarshaller(ProtoUtils.marshaller(QuoteResponse.getDefaultInstance()))
                    .build();

    private final Server server;
    private final ManagedChannel channel;

    /** Starts a server with a handler, and connects to it. */
    public GrpcQuotes(Handler handler) throws IOException {
        super(handler);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        NettyServerBuilder builder = NettyServerBuilder.forAddress(new InetSocketAddress(loopback, 0));
        server = (handler.blocks()
                        ? builder.executor(Executors.newVirtualThreadPerTaskExecutor())
                        : builder.directExecutor())
                .addService(ServerServiceDefinition.builder("service.Quotes")
                        .addMethod(
                                QUOTE, ServerCalls.asyncUnaryCall(handler.blocks() ? this::quoteBlocking : this::quote))
                        .build())
                .build()
                .start();
        channel = NettyChannelBuilder.forAddress(new InetSocketAddress(loopback, server.getPort()))
                .directExecutor()
                .usePlaintext()
                // Wirecord does not retry either.
                .disableRetry()
                .build();
    }

    private void quoteBlocking(QuoteRequest request, StreamObserver<QuoteResponse> responses) {
        block(request.getCustomer());
        quote(request, responses);
    }

    private void quote(QuoteRequest request, StreamObserver<QuoteResponse> responses) {
        if (rejects(request.getId())) {
            responses.onError(Status.NOT_FOUND.withDescription(REJECTION).asRuntimeException());
            return;
        }
        respond(() -> {
            responses.onNext(QuoteResponse.newBuilder()
                    .setId(request.getId())
                    .setItem(request.getItem())
                    .setCents(price(request.getItem(), request.getQuantity()))
                    .build());
            responses.onCompleted();
        });
    }

    @Override
    void start(long id, String customer, String item, int quantity, LongConsumer onPrice) {
        ClientCalls.asyncUnaryCall(
                channel.newCall(QUOTE, CallOptions.DEFAULT),
                request(id, customer, item, quantity),
                new StreamObserver<>() {
                    private long cents = FAILED;

                    @Override
                    public void onNext(QuoteResponse response) {
                        cents = response.getCents();
                    }

                    @Override
                    public void onError(Throwable cause) {
                        onPrice.accept(FAILED);
                    }

                    @Override
                    public void onCompleted() {
                        onPrice.accept(cents);
                    }
                });
    }

    @Override
    long call(long id, String customer, String item, int quantity) {
        return ClientCalls.blockingUnaryCall(channel, QUOTE, CallOptions.DEFAULT, request(id, customer, item, quantity))
                .getCents();
    }

    private static QuoteRequest request(long id, String customer, String item, int quantity) {
        return QuoteRequest.newBuilder()
                .setId(id)
                .setCustomer(customer)
                .setItem(item)
                .setQuantity(quantity)
                .build();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        super.close();
    }
}
