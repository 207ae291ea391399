package dev.wirecord.net.mock.admin;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.CreateAclsRequest;
import dev.wirecord.kafka.CreateDelegationTokenRequest;
import dev.wirecord.kafka.DeleteAclsRequest;
import dev.wirecord.kafka.DescribeAclsRequest;
import dev.wirecord.kafka.DescribeDelegationTokenRequest;
import dev.wirecord.kafka.ExpireDelegationTokenRequest;
import dev.wirecord.kafka.RenewDelegationTokenRequest;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;

/** Rejects the ACL and delegation token APIs, like a broker without an authorizer and a token secret key. */
public final class Security implements ApiHandler {

    /** Creates the handler. */
    public Security() {}

    @Override
    public void serve(Apis apis) {
        reject(apis, DescribeAclsRequest.class, KafkaError.SECURITY_DISABLED);
        reject(apis, CreateAclsRequest.class, KafkaError.SECURITY_DISABLED);
        reject(apis, DeleteAclsRequest.class, KafkaError.SECURITY_DISABLED);
        reject(apis, CreateDelegationTokenRequest.class, KafkaError.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
        reject(apis, RenewDelegationTokenRequest.class, KafkaError.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
        reject(apis, ExpireDelegationTokenRequest.class, KafkaError.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
        reject(apis, DescribeDelegationTokenRequest.class, KafkaError.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
    }

    private static <Q extends KafkaRequest<R>, R> void reject(Apis apis, Class<Q> request, KafkaError error) {
        apis.<Q, R>register(request, (requested, context) -> {
            throw new ApiErrorException(error, "the mock supports neither ACLs nor delegation tokens");
        });
    }

    @Override
    public void reset() {}
}
