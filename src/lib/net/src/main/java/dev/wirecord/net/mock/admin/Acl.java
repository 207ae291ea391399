package dev.wirecord.net.mock.admin;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import java.net.InetAddress;
import java.net.UnknownHostException;

/** An ACL binding. The types, the operation and the permission have their protocol codes. */
record Acl(Acl.Resource resource, String principal, String host, byte operation, byte permissionType) {

    /** The code that matches everything in a filter, in all four enums. */
    static final byte ANY = 1;

    /** The pattern type of a filter that selects all patterns that apply to a resource name. */
    static final byte MATCH = 2;

    static final byte LITERAL = 3;
    static final byte PREFIXED = 4;

    private static final byte CLUSTER = 4;
    private static final String CLUSTER_NAME = "kafka-cluster";

    private static final int LAST_RESOURCE_TYPE = 7;
    private static final int LAST_OPERATION = 15;
    private static final int LAST_PERMISSION_TYPE = 3;

    private static final String IPV4_OCTET = "(25[0-5]|2[0-4]\\d|[01]?\\d?\\d)";

    /** A resource pattern (KIP-290). */
    record Resource(byte type, String name, byte patternType) {}

    /**
     * Validates a new ACL.
     *
     * @throws ApiErrorException if Kafka would reject it
     */
    void validate() {
        requireCodes(resource.type(), resource.patternType(), operation, permissionType, false);
        require(!resource.name().isEmpty(), "resource name must not be empty");
        require(
                resource.type() != CLUSTER || resource.name().equals(CLUSTER_NAME),
                "the name of the cluster resource must be " + CLUSTER_NAME);
        require(principal.contains(":"), "principal must be TYPE:NAME, such as User:alice");
        require(!host.isEmpty(), "host must not be empty");
        require(
                !host.contains("/") || isCidr(host),
                "a host with a slash must be in CIDR notation, such as 10.0.0.0/8");
    }

    /**
     * Validates the enum codes of an ACL, or of a filter, which may also use ANY and MATCH.
     *
     * @throws ApiErrorException if one is invalid
     */
    static void requireCodes(
            byte resourceType, byte patternType, byte operation, byte permissionType, boolean isFilter) {
        int first = isFilter ? ANY : ANY + 1;
        requireCode("resource type", resourceType, first, LAST_RESOURCE_TYPE);
        requireCode("pattern type", patternType, isFilter ? ANY : LITERAL, PREFIXED);
        requireCode("operation", operation, first, LAST_OPERATION);
        requireCode("permission type", permissionType, first, LAST_PERMISSION_TYPE);
    }

    private static void requireCode(String name, byte code, int first, int last) {
        require(code >= first && code <= last, name + " must be from " + first + " to " + last + ", but was " + code);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new ApiErrorException(KafkaError.INVALID_REQUEST, message);
        }
    }

    private static boolean isCidr(String host) {
        if (!host.matches("[\\p{XDigit}.:]+/\\d{1,3}")) {
            return false;
        }
        String address = host.substring(0, host.indexOf('/'));
        int prefixLength = Integer.parseInt(host.substring(address.length() + 1));
        return address.contains(":")
                ? prefixLength <= 128 && isIpv6(address)
                : prefixLength <= 32 && address.matches(IPV4_OCTET + "(\\." + IPV4_OCTET + "){3}");
    }

    private static boolean isIpv6(String address) {
        try {
            // In brackets it is parsed as a literal, without a DNS lookup.
            return InetAddress.getAllByName("[" + address + "]").length > 0;
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
