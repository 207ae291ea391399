package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.net.internal.dispatch.ClientSocket;
import dev.wirecord.net.internal.dispatch.ExchangeLog;
import dev.wirecord.net.internal.dispatch.Responder;
import dev.wirecord.net.internal.dispatch.ResponseFactory;
import dev.wirecord.net.internal.server.Fallback;
import dev.wirecord.net.internal.server.OfferedVersions;
import dev.wirecord.net.internal.server.ServerAuthenticator;
import dev.wirecord.net.internal.server.ServerConnection;
import dev.wirecord.net.internal.transport.Acceptor;
import dev.wirecord.net.internal.transport.ListenerConfig;
import dev.wirecord.net.internal.transport.Threads;
import dev.wirecord.net.internal.transport.Transport;
import dev.wirecord.net.rule.Rules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;

/**
 * A server that speaks Kafka's protocol and answers by rules: APIs of Kafka's, or your own.
 *
 * <pre>{@code
 * try (KafkaServer server = KafkaServer.start()) {
 *     server.on(ReserveStockRequest.class).answer(request -> reserve(request));
 * }
 * }</pre>
 *
 * <p>ApiVersions is answered from the rules that there are. A rule that throws is answered with an error and logged; a request
 * that no rule is for closes its connection, as a broker does with unknown ones. Newer rules go over older ones, so a test
 * puts delays and errors over the rules that answer.
 */
public final class KafkaServer implements ScriptedBroker {

    private final Rules rules = new Rules();
    private final ExecutorService threads = Threads.named("kafka-server");
    private final ExchangeLog log = new ExchangeLog();
    private final Exchanges exchanges;
    private final ResponseFactory answers;
    private final OfferedVersions offered;
    private final ReadLimits limits;
    private final Supplier<ServerAuthenticator> logins;
    private final Acceptor acceptor;

    KafkaServer(
            CodecRegistry registry, ListenerConfig listener, ReadLimits limits, Supplier<ServerAuthenticator> logins)
            throws IOException {
        this.exchanges = new Exchanges(registry, log);
        this.answers = new ResponseFactory(registry, rules);
        this.offered = new OfferedVersions(registry, answers, logins.get().apis(), Fallback.NONE);
        this.limits = limits;
        this.logins = logins;
        this.acceptor = Acceptor.start(listener, this::serve, threads);
    }

    /**
     * Starts a server on a free port of the loopback interface, with all codecs on the class path.
     *
     * @throws UncheckedIOException when there is no free port
     */
    public static KafkaServer start() {
        return builder().start();
    }

    /** Begins a server with options; {@link KafkaServerBuilder#start} starts it. */
    public static KafkaServerBuilder builder() {
        return new KafkaServerBuilder();
    }

    private void serve(Transport wire, String address) throws IOException {
        ClientSocket client = new ClientSocket(wire, address, log);
        Responder responder = new Responder(client, answers, threads);
        ServerConnection connection =
                new ServerConnection(client, answers, offered, logins.get(), Fallback.NONE, responder);
        client.serve(limits, connection::request);
    }

    @Override
    public String address() {
        return acceptor.address().toString();
    }

    @Override
    public Exchanges exchanges() {
        return exchanges;
    }

    @Override
    public Rules rules() {
        return rules;
    }

    @Override
    public void close() {
        acceptor.close();
        threads.shutdownNow();
        log.close(threads);
    }
}
