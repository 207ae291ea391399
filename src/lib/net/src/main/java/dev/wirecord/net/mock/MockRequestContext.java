package dev.wirecord.net.mock;

/**
 * The header of a request and the connection that it arrived on.
 *
 * @param broker the id of the broker that received the request
 * @param version the API version of the request and its response
 * @param clientId the client id; empty if it is null
 * @param address host and port of the client
 */
public record MockRequestContext(int broker, int version, String clientId, String address) {}
