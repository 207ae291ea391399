package dev.wirecord.net.rule;

import dev.wirecord.net.internal.Decision;
import dev.wirecord.net.internal.RuleInput;
import dev.wirecord.schema.EntityType;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Evaluates rules without a connection. */
final class Decisions {

    private record Input(Object body) implements RuleInput {
        @Override
        public Set<String> names(EntityType type) {
            return Set.of();
        }
    }

    private record Context(
            int apiVersion,
            String clientId,
            InetSocketAddress remoteAddress,
            OptionalInt brokerId,
            Optional<String> principal,
            Optional<X509Certificate> clientCertificate)
            implements RequestContext {}

    private static final RequestContext CONTEXT = new Context(
            0,
            "test",
            InetSocketAddress.createUnresolved("localhost", 1),
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty());

    private Decisions() {}

    /** Returns the decisions for a request that names no topic or group. */
    static Iterator<Decision<Object, Object>> of(Rules rules, Object request) {
        return rules.decideWithContext(new Input(request), CONTEXT);
    }
}
