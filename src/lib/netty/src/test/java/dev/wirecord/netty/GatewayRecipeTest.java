package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse.MetadataResponseBroker;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.support.Page;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** The pipeline that netty.md starts with. */
class GatewayRecipeTest extends SocketFixture {

    @Test
    void clientsGetTheGatewaysAddresses() throws Exception {
        try (MockBroker kafka = MockBroker.start()) {
            ChannelInitializer<Channel> pipeline = pipeline(socketAddress(kafka.address()), 9200);
            InetSocketAddress gateway = listen(client -> client.pipeline().addLast(pipeline));
            try (KafkaConnection client = KafkaConnection.open(gateway.getHostString() + ":" + gateway.getPort())) {
                MetadataResponseBroker broker = client.send(new MetadataRequestBuilder().build())
                        .get(TIMEOUT_SECONDS, SECONDS)
                        .brokers()
                        .getFirst();

                assertEquals("localhost:" + (9201 + broker.nodeId()), broker.host() + ":" + broker.port());
            }
        }
        Page.read("reference/netty.md").assertShowsExamplesOf(GatewayRecipeTest.class);
    }

    private static ChannelInitializer<Channel> pipeline(InetSocketAddress broker, int port) {
        // tag::pipeline[]
        Filter addresses = (request, context, next) -> next.send(request)
                .thenApply(response ->
                        response.withBrokerAddresses(node -> node.at("localhost", port + 1 + node.nodeId())));
        FilterChain chain = FilterChain.of(Filter.allowClientApis(), addresses);

        ChannelInitializer<Channel> pipeline = new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel client) {
                KafkaFilterHandler filters = KafkaFilterHandler.builder(chain).build();
                client.pipeline().addLast(new KafkaFrameDecoder(), filters, new KafkaRelay(broker));
            }
        };
        // end::pipeline[]
        return pipeline;
    }
}
