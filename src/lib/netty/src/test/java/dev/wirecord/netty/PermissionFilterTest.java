package dev.wirecord.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.KafkaServerBuilder;
import dev.wirecord.net.filter.BlockingHandler;
import dev.wirecord.net.filter.CallRejectedException;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.netty.Jobs.JobRequest;
import dev.wirecord.netty.Jobs.JobResponse;
import dev.wirecord.support.Page;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The general filters in front of a service's handlers get only calls. */
class PermissionFilterTest extends ServiceFixture {

    @KafkaMessage(apiKey = 1891)
    record WipeRequest() implements KafkaRequest<WipeResponse> {}

    @KafkaMessage(apiKey = 1891)
    record WipeResponse(int count) {}

    private static final SaslUsers USERS = SaslUsers.of(Map.of("till", "secret"));
    private static final JobRequest FAST = new JobRequest(Jobs.FAST);

    private final Filter jobs = new Jobs().handler();
    private final Filter wipe = Filter.serveBlocking(WipeRequest.class, (_, _) -> new WipeResponse(1));
    private final Set<Integer> filteredKeys = ConcurrentHashMap.newKeySet();

    private final Filter permissions = (request, context, next) -> {
        filteredKeys.add(request.apiKey());
        return context.principal().orElseThrow().equals("till") && request.apiKey() == Jobs.API_KEY
                ? next.send(request)
                : context.reject(KafkaError.CLUSTER_AUTHORIZATION_FAILED);
    };

    private InetSocketAddress startWithSasl(Host host, Duration sessionLifetime, Filter... filters) {
        if (host == Host.SERVER) {
            KafkaServerBuilder builder = KafkaServer.service().sasl(USERS).sessionLifetime(sessionLifetime);
            List.of(filters).forEach(builder::filter);
            return start(builder);
        }
        FilterChain chain = FilterChain.of(filters).withConcurrentHandlers(true).withSasl(USERS, sessionLifetime);
        return listen(client -> client.pipeline()
                .addLast(
                        new KafkaFrameDecoder(),
                        KafkaFilterHandler.builder(chain).build()));
    }

    private static KafkaConnection authenticate(String address) {
        return KafkaConnection.to(address)
                .sasl(SaslLogin.plain("till", "secret"))
                .open();
    }

    @ParameterizedTest
    @CsvSource({"SERVER, false", "SERVER, true", "NETTY, false", "NETTY, true"})
    void aFilterThatDeniesByDefaultGetsOnlyCalls(Host host, boolean isPerConnection) throws Exception {
        Filter first = isPerConnection ? Filter.perConnection(_ -> permissions) : permissions;
        try (KafkaConnection client =
                authenticate(address(startWithSasl(host, Duration.ofHours(1), first, jobs, wipe)))) {
            assertEquals(new JobResponse(Jobs.FAST), client.call(FAST));
            assertEquals(KafkaError.CLUSTER_AUTHORIZATION_FAILED, Calls.errorOf(client.send(new WipeRequest())::join));
        }
        assertEquals(Set.of(Jobs.API_KEY, 1891), filteredKeys);
    }

    @Test
    @Tag("slow")
    void onlyATypedFilterGetsTheRenewalOfASession() throws Exception {
        AtomicInteger authentications = new AtomicInteger();
        Filter typed = Filter.of(SaslAuthenticateRequest.class, (request, _, next) -> {
            authentications.incrementAndGet();
            return next.apply(request);
        });
        InetSocketAddress service = startWithSasl(Host.SERVER, Duration.ofSeconds(6), permissions, typed, jobs);
        try (KafkaConnection client = authenticate(address(service))) {
            await("a renewal", () -> client.send(FAST).join().id() == Jobs.FAST && authentications.get() > 1);
        }
        assertEquals(Set.of(Jobs.API_KEY), filteredKeys);
    }

    @ParameterizedTest
    @EnumSource
    void theSessionCheckOfAGatewayIsNoCall(Host host) throws Exception {
        String service = address(startWithSasl(host, Duration.ofHours(1), permissions, jobs));
        try (KafkaProxy gateway = KafkaProxy.builder(service).filter(wipe).start();
                KafkaConnection client = authenticate(gateway.address())) {
            assertEquals(new WipeResponse(1), client.call(new WipeRequest()));
            assertEquals(new JobResponse(Jobs.FAST), client.call(FAST));
        }
        assertEquals(Set.of(Jobs.API_KEY), filteredKeys);
    }

    @ParameterizedTest
    @EnumSource
    void handlersForEachConnectionAndALastWrappedOneAreAdvertised(Host host) throws Exception {
        Filter wrapped = (request, context, next) -> jobs.filter(request, context, next);
        for (List<Filter> filters :
                List.of(List.of(Filter.perConnection(_ -> jobs), wipe), List.of(wrapped, Filter.allowClientApis()))) {
            try (KafkaConnection client = to(start(host, filters)).open()) {
                assertEquals(new JobResponse(Jobs.FAST), client.call(FAST));
            }
        }
    }

    @Test
    void theGeneralFiltersOfATestServerGetAllRequests() {
        Filter noting = (request, _, next) -> {
            filteredKeys.add(request.apiKey());
            return next.send(request);
        };

        authenticate(address(
                        start(KafkaServer.builder().sasl(USERS).filter(noting).filter(jobs))))
                .close();

        assertEquals(Set.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE), filteredKeys);
    }

    private interface Database {
        boolean mayCall(String user, Class<?> api);
    }

    private final Database database = (user, api) -> user.equals("till") && api == JobRequest.class;

    // tag::lookup[]
    <Q extends KafkaRequest<R>, R> Filter serveIfAllowed(Class<Q> api, BlockingHandler<Q, R> handler) {
        return Filter.serveBlocking(api, (request, context) -> {
            if (!database.mayCall(context.principal().orElseThrow(), api)) {
                throw new CallRejectedException(KafkaError.CLUSTER_AUTHORIZATION_FAILED);
            }
            return handler.handle(request, context);
        });
    }
    // end::lookup[]

    @Test
    void theGuidesHandlerLooksUpAPermission() throws Exception {
        InetSocketAddress service = startWithSasl(
                Host.SERVER,
                Duration.ofHours(1),
                serveIfAllowed(JobRequest.class, (request, _) -> new JobResponse(request.id())),
                serveIfAllowed(WipeRequest.class, (_, _) -> new WipeResponse(1)));
        try (KafkaConnection client = authenticate(address(service))) {
            assertEquals(new JobResponse(7), client.call(new JobRequest(7)));
            assertEquals(KafkaError.CLUSTER_AUTHORIZATION_FAILED, Calls.errorOf(client.send(new WipeRequest())::join));
        }
        Page.read("guide/02-serve-and-call.md").assertShowsExamplesOf(PermissionFilterTest.class);
    }
}
