package dev.wirecord.net.mock.admin;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.CreateAclsRequest;
import dev.wirecord.kafka.CreateAclsRequest.AclCreation;
import dev.wirecord.kafka.CreateAclsResponse;
import dev.wirecord.kafka.CreateAclsResponse.AclCreationResult;
import dev.wirecord.kafka.CreateAclsResponseBuilder;
import dev.wirecord.kafka.CreateAclsResponse_AclCreationResultBuilder;
import dev.wirecord.kafka.DeleteAclsRequest;
import dev.wirecord.kafka.DeleteAclsRequest.DeleteAclsFilter;
import dev.wirecord.kafka.DeleteAclsResponse;
import dev.wirecord.kafka.DeleteAclsResponse.DeleteAclsFilterResult;
import dev.wirecord.kafka.DeleteAclsResponse.DeleteAclsMatchingAcl;
import dev.wirecord.kafka.DeleteAclsResponseBuilder;
import dev.wirecord.kafka.DeleteAclsResponse_DeleteAclsFilterResultBuilder;
import dev.wirecord.kafka.DeleteAclsResponse_DeleteAclsMatchingAclBuilder;
import dev.wirecord.kafka.DescribeAclsRequest;
import dev.wirecord.kafka.DescribeAclsResponse;
import dev.wirecord.kafka.DescribeAclsResponse.DescribeAclsResource;
import dev.wirecord.kafka.DescribeAclsResponseBuilder;
import dev.wirecord.kafka.DescribeAclsResponse_AclDescriptionBuilder;
import dev.wirecord.kafka.DescribeAclsResponse_DescribeAclsResourceBuilder;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.ApiHandler;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.MockRequestContext;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Handles CreateAcls, DescribeAcls and DeleteAcls. ACLs are stored, and never enforced. */
public final class Acls implements ApiHandler {

    private final boolean isEnabled;
    private final Set<Acl> acls = new LinkedHashSet<>();

    /**
     * Creates the handler.
     *
     * @param isEnabled whether it stores ACLs; otherwise it rejects all requests, like a broker without an authorizer
     */
    public Acls(boolean isEnabled) {
        this.isEnabled = isEnabled;
    }

    @Override
    public void serve(Apis apis) {
        apis.register(CreateAclsRequest.class, this::create)
                .register(DescribeAclsRequest.class, this::describe)
                .register(DeleteAclsRequest.class, this::delete);
    }

    @Override
    public void reset() {
        acls.clear();
    }

    private void requireEnabled() {
        if (!isEnabled) {
            throw new ApiErrorException(
                    KafkaError.SECURITY_DISABLED, "the mock stores ACLs only with storeAcls(true) or --store-acls");
        }
    }

    private CreateAclsResponse create(CreateAclsRequest request, MockRequestContext context) {
        return new CreateAclsResponseBuilder()
                .results(request.creations().stream().map(this::create).toList())
                .build();
    }

    private AclCreationResult create(AclCreation creation) {
        Acl acl = new Acl(
                new Acl.Resource(creation.resourceType(), creation.resourceName(), creation.resourcePatternType()),
                creation.principal(),
                creation.host(),
                creation.operation(),
                creation.permissionType());
        var result = new CreateAclsResponse_AclCreationResultBuilder();
        try {
            requireEnabled();
            acl.validate();
            acls.add(acl);
        } catch (ApiErrorException e) {
            result.errorCode(e.error().code()).errorMessage(e.getMessage());
        }
        return result.build();
    }

    private List<Acl> find(AclFilter filter) {
        requireEnabled();
        filter.validate();
        return acls.stream().filter(filter::matches).toList();
    }

    private DescribeAclsResponse describe(DescribeAclsRequest request, MockRequestContext context) {
        AclFilter filter = new AclFilter(
                request.resourceTypeFilter(),
                request.resourceNameFilter(),
                request.patternTypeFilter(),
                request.principalFilter(),
                request.hostFilter(),
                request.operation(),
                request.permissionType());
        DescribeAclsResponseBuilder response = new DescribeAclsResponseBuilder();
        try {
            Map<Acl.Resource, List<Acl>> byResource = find(filter).stream()
                    .collect(Collectors.groupingBy(Acl::resource, LinkedHashMap::new, Collectors.toList()));
            response.resources(byResource.entrySet().stream()
                    .map(entry -> describe(entry.getKey(), entry.getValue()))
                    .toList());
        } catch (ApiErrorException e) {
            response.errorCode(e.error().code()).errorMessage(e.getMessage());
        }
        return response.build();
    }

    private static DescribeAclsResource describe(Acl.Resource resource, List<Acl> found) {
        return new DescribeAclsResponse_DescribeAclsResourceBuilder()
                .resourceType(resource.type())
                .resourceName(resource.name())
                .patternType(resource.patternType())
                .acls(found.stream()
                        .map(acl -> new DescribeAclsResponse_AclDescriptionBuilder()
                                .principal(acl.principal())
                                .host(acl.host())
                                .operation(acl.operation())
                                .permissionType(acl.permissionType())
                                .build())
                        .toList())
                .build();
    }

    private DeleteAclsResponse delete(DeleteAclsRequest request, MockRequestContext context) {
        // Removed only afterwards, because Kafka lists an ACL for every filter that matches it.
        Set<Acl> matched = new HashSet<>();
        List<DeleteAclsFilterResult> results =
                request.filters().stream().map(filter -> match(filter, matched)).toList();
        acls.removeAll(matched);
        return new DeleteAclsResponseBuilder().filterResults(results).build();
    }

    private DeleteAclsFilterResult match(DeleteAclsFilter filter, Set<Acl> matched) {
        var result = new DeleteAclsResponse_DeleteAclsFilterResultBuilder().errorMessage(null);
        try {
            List<Acl> found = find(new AclFilter(
                    filter.resourceTypeFilter(),
                    filter.resourceNameFilter(),
                    filter.patternTypeFilter(),
                    filter.principalFilter(),
                    filter.hostFilter(),
                    filter.operation(),
                    filter.permissionType()));
            matched.addAll(found);
            result.matchingAcls(found.stream().map(Acls::toMatch).toList());
        } catch (ApiErrorException e) {
            result.errorCode(e.error().code()).errorMessage(e.getMessage());
        }
        return result.build();
    }

    private static DeleteAclsMatchingAcl toMatch(Acl acl) {
        return new DeleteAclsResponse_DeleteAclsMatchingAclBuilder()
                .errorMessage(null)
                .resourceType(acl.resource().type())
                .resourceName(acl.resource().name())
                .patternType(acl.resource().patternType())
                .principal(acl.principal())
                .host(acl.host())
                .operation(acl.operation())
                .permissionType(acl.permissionType())
                .build();
    }
}
