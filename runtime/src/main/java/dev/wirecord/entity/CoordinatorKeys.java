package dev.wirecord.entity;

import dev.wirecord.schema.EntityType;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Interprets the keys of FindCoordinator. */
final class CoordinatorKeys {

    static final int GROUP = 0;
    private static final int TRANSACTION = 1;
    private static final int SHARE = 2;

    /** Group id, topic id and partition. The group id may contain colons. */
    private static final Pattern SHARE_KEY = Pattern.compile("(.*):([\\w-]{22}):-?\\d{1,10}", Pattern.DOTALL);

    private CoordinatorKeys() {}

    /** Returns the new key, or null to drop it. */
    static @Nullable String map(int keyType, String key, EntityHandler handler) {
        return switch (keyType) {
            case GROUP -> handler.onName(EntityType.GROUP_ID, key, null);
            case TRANSACTION -> key.isEmpty() ? key : handler.onName(EntityType.TRANSACTIONAL_ID, key, null);
            case SHARE -> mapShareKey(key, handler);
            default -> throw new UnsupportedEntityException("unknown coordinator key type " + keyType);
        };
    }

    private static @Nullable String mapShareKey(String key, EntityHandler handler) {
        Matcher parts = SHARE_KEY.matcher(key);
        if (!parts.matches()) {
            throw new UnsupportedEntityException("a share coordinator key must be groupId:topicId:partition");
        }
        ByteBuffer id = ByteBuffer.wrap(Base64.getUrlDecoder().decode(parts.group(2)));
        UUID topicId = EntityWalk.nonZero(new UUID(id.getLong(), id.getLong()));
        String group = handler.onName(EntityType.GROUP_ID, parts.group(1), null);
        boolean isKept = group != null && (topicId == null || handler.onTopicId(topicId));
        return isKept ? group + key.substring(parts.end(1)) : null;
    }
}
