package dev.wirecord.net.mock.admin;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.CreateDelegationTokenRequest;
import dev.wirecord.kafka.DescribeDelegationTokenRequest;
import dev.wirecord.kafka.ExpireDelegationTokenRequest;
import dev.wirecord.kafka.RenewDelegationTokenRequest;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;

/**
 * Rejects the delegation token APIs with DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, as a broker does on a PLAINTEXT
 * listener.
 */
public final class DelegationTokens implements ApiHandler {

    /** Creates the handler. */
    public DelegationTokens() {}

    @Override
    public void serve(Apis apis) {
        reject(apis, CreateDelegationTokenRequest.class);
        reject(apis, RenewDelegationTokenRequest.class);
        reject(apis, ExpireDelegationTokenRequest.class);
        reject(apis, DescribeDelegationTokenRequest.class);
    }

    private static <Q extends KafkaRequest<R>, R> void reject(Apis apis, Class<Q> request) {
        apis.<Q, R>register(request, (requested, context) -> {
            throw new ApiErrorException(
                    KafkaError.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, "the mock does not support delegation tokens");
        });
    }

    @Override
    public void reset() {}
}
