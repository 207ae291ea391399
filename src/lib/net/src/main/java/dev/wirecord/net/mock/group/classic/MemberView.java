package dev.wirecord.net.mock.group.classic;

import dev.wirecord.net.mock.group.Client;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The description of a classic group member.
 *
 * @param id its member id
 * @param instanceId its group.instance.id; null unless it is static
 * @param client its client
 * @param metadata its protocol metadata; empty during a rebalance
 * @param assignment its assignment from the leader; empty during a rebalance
 */
public record MemberView(
        String id, @Nullable String instanceId, Client client, ByteBuffer metadata, ByteBuffer assignment) {}
