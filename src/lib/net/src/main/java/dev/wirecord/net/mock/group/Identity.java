package dev.wirecord.net.mock.group;

import org.jspecify.annotations.Nullable;

/**
 * The member identity in a request.
 *
 * @param memberId the member id; empty if there is none
 * @param instanceId the group.instance.id of a static member; otherwise null
 * @param epoch the generation or member epoch; negative for a client that is not a member
 */
public record Identity(String memberId, @Nullable String instanceId, int epoch) {}
