package dev.wirecord.net.internal.authentication;

/**
 * Marks the upstream of a filter chain for one request that belongs to a client's authentication. A server authenticates
 * behind its filters, so they cannot know otherwise that the client may have no session.
 */
public interface AuthenticatingUpstream {}
