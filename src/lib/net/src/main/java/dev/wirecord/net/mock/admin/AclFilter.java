package dev.wirecord.net.mock.admin;

import dev.wirecord.net.mock.ApiErrorException;
import org.jspecify.annotations.Nullable;

/** The filter of a DescribeAcls or DeleteAcls request. A null string and the code {@link Acl#ANY} match everything. */
record AclFilter(
        byte resourceType,
        @Nullable String resourceName,
        byte patternType,
        @Nullable String principal,
        @Nullable String host,
        byte operation,
        byte permissionType) {

    private static final String WILDCARD = "*";

    /**
     * Validates the filter.
     *
     * @throws ApiErrorException if it has an unknown code
     */
    void validate() {
        Acl.requireCodes(resourceType, patternType, operation, permissionType, true);
    }

    boolean matches(Acl acl) {
        return matches(resourceType, acl.resource().type())
                && matchesPattern(acl.resource())
                && matches(principal, acl.principal())
                && matches(host, acl.host())
                && matches(operation, acl.operation())
                && matches(permissionType, acl.permissionType());
    }

    private boolean matchesPattern(Acl.Resource resource) {
        if (patternType != Acl.MATCH) {
            return matches(patternType, resource.patternType()) && matches(resourceName, resource.name());
        }
        if (resourceName == null) {
            return true;
        }
        return resource.patternType() == Acl.PREFIXED
                ? resourceName.startsWith(resource.name())
                : resource.name().equals(resourceName) || resource.name().equals(WILDCARD);
    }

    private static boolean matches(byte filter, byte code) {
        return filter == Acl.ANY || filter == code;
    }

    private static boolean matches(@Nullable String filter, String value) {
        return filter == null || filter.equals(value);
    }
}
