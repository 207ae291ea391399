package dev.wirecord.net.mock.admin;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.AlterUserScramCredentialsRequest;
import dev.wirecord.kafka.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import dev.wirecord.kafka.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import dev.wirecord.kafka.AlterUserScramCredentialsResponse;
import dev.wirecord.kafka.AlterUserScramCredentialsResponseBuilder;
import dev.wirecord.kafka.AlterUserScramCredentialsResponse_AlterUserScramCredentialsResultBuilder;
import dev.wirecord.kafka.DescribeUserScramCredentialsRequest;
import dev.wirecord.kafka.DescribeUserScramCredentialsRequest.UserName;
import dev.wirecord.kafka.DescribeUserScramCredentialsResponse;
import dev.wirecord.kafka.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import dev.wirecord.kafka.DescribeUserScramCredentialsResponseBuilder;
import dev.wirecord.kafka.DescribeUserScramCredentialsResponse_CredentialInfoBuilder;
import dev.wirecord.kafka.DescribeUserScramCredentialsResponse_DescribeUserScramCredentialsResultBuilder;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Stores the metadata of SCRAM credentials (KIP-554). Authentication does not use it, but the builder's users. */
public final class ScramCredentials implements ApiHandler {

    /** Kafka's ids of SCRAM-SHA-256 and SCRAM-SHA-512. */
    private static final Set<Byte> MECHANISMS = Set.of((byte) 1, (byte) 2);

    private static final int FEWEST_ITERATIONS = 4096;
    private static final int MAX_ITERATIONS = 16384;

    /** The iterations, by user and mechanism. */
    private final Map<String, Map<Byte, Integer>> users = new TreeMap<>();

    /** Creates an empty credential store. */
    public ScramCredentials() {}

    @Override
    public void serve(Apis apis) {
        apis.register(DescribeUserScramCredentialsRequest.class, this::describe)
                .register(AlterUserScramCredentialsRequest.class, this::alter);
    }

    @Override
    public void reset() {
        users.clear();
    }

    private DescribeUserScramCredentialsResponse describe(
            DescribeUserScramCredentialsRequest request, MockRequestContext context) {
        Collection<String> requested =
                request.users() == null || request.users().isEmpty()
                        ? users.keySet()
                        : request.users().stream().map(UserName::name).toList();
        Set<String> repeated = repeated(requested);
        return new DescribeUserScramCredentialsResponseBuilder()
                .results(requested.stream()
                        .distinct()
                        .map(user -> describe(user, repeated.contains(user)))
                        .toList())
                .build();
    }

    private DescribeUserScramCredentialsResult describe(String user, boolean isRepeated) {
        Map<Byte, Integer> credentials = isRepeated ? Map.of() : users.getOrDefault(user, Map.of());
        KafkaError error = isRepeated
                ? KafkaError.DUPLICATE_RESOURCE
                : credentials.isEmpty() ? KafkaError.RESOURCE_NOT_FOUND : KafkaError.NONE;
        return new DescribeUserScramCredentialsResponse_DescribeUserScramCredentialsResultBuilder()
                .user(user)
                .errorCode(error.code())
                .errorMessage(
                        switch (error) {
                            case DUPLICATE_RESOURCE -> "duplicate user in the request";
                            case RESOURCE_NOT_FOUND -> "the user has no SCRAM credentials";
                            default -> "";
                        })
                .credentialInfos(credentials.entrySet().stream()
                        .map(credential -> new DescribeUserScramCredentialsResponse_CredentialInfoBuilder()
                                .mechanism(credential.getKey())
                                .iterations(credential.getValue())
                                .build())
                        .toList())
                .build();
    }

    private AlterUserScramCredentialsResponse alter(
            AlterUserScramCredentialsRequest request, MockRequestContext context) {
        List<String> changed = Stream.concat(
                        request.deletions().stream().map(ScramCredentialDeletion::name),
                        request.upsertions().stream().map(ScramCredentialUpsertion::name))
                .toList();
        Map<String, KafkaError> outcomes = new LinkedHashMap<>();
        repeated(changed).forEach(user -> outcomes.put(user, KafkaError.DUPLICATE_RESOURCE));
        request.deletions().forEach(deletion -> outcomes.computeIfAbsent(deletion.name(), user -> delete(deletion)));
        request.upsertions().forEach(change -> outcomes.computeIfAbsent(change.name(), user -> set(change)));
        return new AlterUserScramCredentialsResponseBuilder()
                .results(outcomes.entrySet().stream()
                        .map(outcome -> new AlterUserScramCredentialsResponse_AlterUserScramCredentialsResultBuilder()
                                .user(outcome.getKey())
                                .errorCode(outcome.getValue().code())
                                .errorMessage(null)
                                .build())
                        .toList())
                .build();
    }

    /** Returns the user names that occur more than once in a request, which fails for them. */
    private static Set<String> repeated(Collection<String> names) {
        Set<String> once = new HashSet<>();
        Set<String> repeated = new HashSet<>();
        for (String name : names) {
            if (!once.add(name)) {
                repeated.add(name);
            }
        }
        return repeated;
    }

    private KafkaError delete(ScramCredentialDeletion deletion) {
        Map<Byte, Integer> credentials = users.get(deletion.name());
        if (credentials == null || credentials.remove(deletion.mechanism()) == null) {
            return KafkaError.RESOURCE_NOT_FOUND;
        }
        if (credentials.isEmpty()) {
            users.remove(deletion.name());
        }
        return KafkaError.NONE;
    }

    private KafkaError set(ScramCredentialUpsertion change) {
        if (!MECHANISMS.contains(change.mechanism())) {
            return KafkaError.UNSUPPORTED_SASL_MECHANISM;
        }
        if (change.name().isEmpty()
                || change.iterations() < FEWEST_ITERATIONS
                || change.iterations() > MAX_ITERATIONS) {
            return KafkaError.UNACCEPTABLE_CREDENTIAL;
        }
        users.computeIfAbsent(change.name(), any -> new TreeMap<>()).put(change.mechanism(), change.iterations());
        return KafkaError.NONE;
    }
}
