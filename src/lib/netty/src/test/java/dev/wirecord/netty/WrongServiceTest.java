package dev.wirecord.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.netty.Jobs.JobRequest;
import dev.wirecord.netty.Jobs.JobResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** The client has another API for the key of a server's. */
class WrongServiceTest extends ServiceFixture {

    /** Lists the codecs of {@link Jobs} under the request name {@code BalanceRequest}. */
    private record RenamedJobs(CodecRegistry original) implements CodecProvider {
        @Override
        public List<CodecEntry> entries() {
            return List.of(entry(codec(0), "BalanceRequest"), entry(codec(1), "BalanceResponse"));
        }

        private static CodecEntry entry(MessageCodec<?> codec, String name) {
            return new CodecEntry(
                    codec.type(),
                    codec.apiKey(),
                    name,
                    codec.recordType().getName(),
                    codec.versions(),
                    codec.flexible());
        }

        @Override
        public MessageCodec<?> codec(int index) {
            return index == 0 ? original.request(Jobs.API_KEY) : original.response(Jobs.API_KEY);
        }
    }

    @Test
    void nothingIsSentOnAnyRoute() throws Exception {
        Jobs jobs = new Jobs();
        CodecRegistry balance = CodecRegistry.of(new RenamedJobs(CodecRegistry.load()));
        JobRequest request = new JobRequest(1);
        byte[] frame =
                new Frames(CodecRegistry.load()).encodeRequest(new RequestHeader(Jobs.API_KEY, 0, 1, "test"), request);
        String service = address(
                start(KafkaServer.service().versions(JobRequest.class, 0, 0).filter(jobs.handler())));
        try (KafkaProxy proxy = KafkaProxy.to(service);
                KafkaServer ruled = KafkaServer.start()) {
            ruled.on(JobRequest.class).answer(any -> new JobResponse(1));
            String netty = address(start(Host.NETTY, List.of(jobs.handler())));
            for (String route :
                    List.of(service, netty, ruled.address(), proxy.address(), relay(FilterChain.of(), service))) {
                try (KafkaConnection client =
                        KafkaConnection.to(route).registry(balance).open()) {
                    assertEquals(
                            "BalanceRequest was not sent, because the server at " + route
                                    + " has JobRequest for API key 1890."
                                    + " Check the address. Only if both are the same API, write name = \"JobRequest\" in the"
                                    + " request's @KafkaMessage or schema file.",
                            assertThrows(UnsupportedVersionException.class, () -> client.call(request))
                                    .getMessage());
                    assertInstanceOf(
                            UnsupportedVersionException.class,
                            assertThrows(CompletionException.class, client.sendFrame(ByteBuffer.wrap(frame))::join)
                                    .getCause());
                }
            }
        }
        assertFalse(jobs.hasNext());
    }
}
