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
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Behaviour;
import dev.wirecord.net.mock.Refusal;

/** Rejects the ACL and delegation token APIs, like a broker without an authorizer and a token secret key. */
public final class Security implements Behaviour {

    /** Creates the handler. */
    public Security() {}

    @Override
    public void serve(Apis apis) {
        refuse(apis, DescribeAclsRequest.class, KafkaError.SECURITY_DISABLED);
        refuse(apis, CreateAclsRequest.class, KafkaError.SECURITY_DISABLED);
        refuse(apis, DeleteAclsRequest.class, KafkaError.SECURITY_DISABLED);
        refuse(apis, CreateDelegationTokenRequest.class, KafkaError.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
        refuse(apis, RenewDelegationTokenRequest.class, KafkaError.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
        refuse(apis, ExpireDelegationTokenRequest.class, KafkaError.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
        refuse(apis, DescribeDelegationTokenRequest.class, KafkaError.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
    }

    private static <Q extends KafkaRequest<R>, R> void refuse(Apis apis, Class<Q> request, KafkaError error) {
        apis.<Q, R>answer(request, (asked, caller) -> {
            throw new Refusal(error, "the mock supports neither ACLs nor delegation tokens");
        });
    }

    @Override
    public void reset() {}
}
