package dev.wirecord.entity;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.plan.EntityField.Role;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.FieldWalk;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.plan.StructPlan;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.MessageType;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Passes the entities of one frame to a handler, and splices in what it returns. */
final class EntityWalk extends FieldWalk<EntitySite> {

    private static final String DEAD_LETTER_QUEUE_CONFIG = "errors.deadletterqueue.topic.name";
    private static final String ACL_WILDCARD = "*";
    private static final Entity ALL_TOPICS = new Entity(EntityType.TOPIC_NAME, null, null, PatternType.ANY);

    private final MessagePlan plan;
    private final EntityHandler handler;
    private final int keyType;

    /** The protocol type of the current group; null if neither request nor response declares it. */
    private @Nullable String protocolType;

    /** The field whose entity was dropped last, for the error if it is in no list. */
    private String droppedPath = "";

    EntityWalk(MessagePlan plan, FrameCursor in, RequestContext context, EntityHandler handler) {
        super(in);
        this.plan = plan;
        this.handler = handler;
        this.keyType = context.keyType();
        this.protocolType = context.protocolType();
    }

    void run() {
        FieldPlan allTopics = findElectionOfAll();
        if (!walkAll(plan, EntitySite.SELECTOR)) {
            throw locate(new UnsupportedEntityException("cannot drop an entity that is not in a list"), droppedPath);
        }
        // After the walk, so that a denial lies outside the list, and fails the whole request.
        if (allTopics != null) {
            visitAllTopics(allTopics);
        }
    }

    private void visitAllTopics(FieldPlan list) {
        try {
            if (!"".equals(handler.onPattern(ALL_TOPICS))) {
                throw new UnsupportedEntityException("an election of all topics cannot be limited to a pattern");
            }
        } catch (UnsupportedEntityException e) {
            throw locate(e, list.path());
        }
    }

    /** Returns the list of topics of an ElectLeaders request if it is null. Other null lists only select what is listed. */
    private @Nullable FieldPlan findElectionOfAll() {
        if (plan.schema().apiKey() != ApiKeys.ELECT_LEADERS || plan.schema().type() != MessageType.REQUEST) {
            return null;
        }
        for (FieldPlan field : plan.body().fields()) {
            StructPlan element = field.struct();
            if (field.isArray() && element != null && hasTopicName(element)) {
                FrameCursor list = plan.body().find(in, in.position(), field);
                return list != null && field.readCount(list) < 0 ? field : null;
            }
        }
        return null;
    }

    private static boolean hasTopicName(StructPlan struct) {
        return struct.schema().fields().stream().anyMatch(field -> field.entityType() == EntityType.TOPIC_NAME);
    }

    private UnsupportedEntityException locate(UnsupportedEntityException error, String path) {
        return error.in(plan.schema().name(), plan.version(), path);
    }

    ByteBuffer[] result() {
        return splices.gather(in);
    }

    @Override
    protected boolean visit(EntitySite site, FieldPlan field, int structStart) {
        try {
            // Names are by far the most frequent, and this branch is small enough to be inlined.
            boolean isKept = site.role() == Role.NAME
                    ? visitName(site, field, structStart)
                    : visitByRole(site, field, structStart);
            if (!isKept) {
                droppedPath = field.path();
            }
            return isKept;
        } catch (UnsupportedEntityException e) {
            throw locate(e, field.path());
        }
    }

    private boolean visitByRole(EntitySite site, FieldPlan field, int structStart) {
        return switch (site.role()) {
            case NAME -> visitName(site, field, structStart);
            case TOPIC_ID -> visitTopicId(site, structStart);
            case REGEX -> visitRegex(site, field);
            case CONFIG_RESOURCE -> visitConfigResource(site, field, structStart);
            case CONFIG_VALUE -> visitConfigValue(site, field, structStart);
            case ACL_RESOURCE, ACL_FILTER -> visitAcl(site, field, structStart);
            case COORDINATOR_KEY -> visitCoordinatorKey(site, field, structStart);
            case PROTOCOL_TYPE -> visitProtocolType(field);
            case SUBSCRIPTION, ASSIGNMENT -> visitConsumerProtocol(field, site.role() == Role.SUBSCRIPTION);
            case EMBEDDED_MESSAGE -> visitEmbeddedMessage(field);
        };
    }

    private boolean visitName(EntitySite site, FieldPlan field, int structStart) {
        int start = in.position();
        String name = field.readString(in);
        FrameCursor id = site.struct().find(in, structStart, site.qualifier());
        return mapName(start, field, site.type(), name, id == null ? null : nonZero(id.readUuid()));
    }

    private boolean mapName(int start, FieldPlan field, EntityType type, @Nullable String name, @Nullable UUID id) {
        // The empty group id is a real group in the offset APIs, DescribeGroups and DeleteGroups.
        if (name == null || (name.isEmpty() && type != EntityType.GROUP_ID)) {
            return id == null || handler.onTopicId(id);
        }
        return replace(start, field, name, handler.onName(type, name, id));
    }

    private boolean visitTopicId(EntitySite site, int structStart) {
        UUID id = nonZero(in.readUuid());
        boolean isReportedWithName = site.struct().find(in, structStart, site.qualifier()) != null;
        return id == null || isReportedWithName || handler.onTopicId(id);
    }

    private boolean visitRegex(EntitySite site, FieldPlan field) {
        int start = in.position();
        String regex = field.readString(in);
        if (regex == null || regex.isEmpty()) {
            return true;
        }
        return replace(start, field, regex, handler.onPattern(new Entity(site.type(), regex, null, PatternType.REGEX)));
    }

    private boolean visitConfigResource(EntitySite site, FieldPlan field, int structStart) {
        int start = in.position();
        String name = field.readString(in);
        EntityType type =
                ResourceTypes.ofConfig(readCode(site, structStart, site.qualifier(), ResourceTypes.CLIENT_METRICS));
        return type == null || mapName(start, field, type, name, null);
    }

    private boolean visitConfigValue(EntitySite site, FieldPlan field, int structStart) {
        FieldPlan nameField = site.qualifier();
        FrameCursor name = site.struct().find(in, structStart, nameField);
        if (nameField == null || name == null || !DEAD_LETTER_QUEUE_CONFIG.equals(nameField.readString(name))) {
            field.skip(in);
            return true;
        }
        int start = in.position();
        String value = field.readString(in);
        // Kafka trims config values.
        return mapName(start, field, site.type(), value == null ? null : value.trim(), null);
    }

    private boolean visitAcl(EntitySite site, FieldPlan field, int structStart) {
        int start = in.position();
        String name = field.readString(in);
        EntityType type = ResourceTypes.ofAcl(readCode(site, structStart, site.qualifier(), 0));
        if (type == null) {
            return true;
        }
        PatternType patternType =
                ResourceTypes.ofPattern(readCode(site, structStart, site.patternType(), ResourceTypes.LITERAL));
        if (site.role() == Role.ACL_RESOURCE
                && type != EntityType.UNKNOWN
                && patternType == PatternType.LITERAL
                && !ACL_WILDCARD.equals(name)) {
            return mapName(start, field, type, name, null);
        }
        String mapped = handler.onPattern(new Entity(type, name, null, patternType));
        return replace(start, field, name == null ? "" : name, mapped);
    }

    private boolean visitCoordinatorKey(EntitySite site, FieldPlan field, int structStart) {
        int start = in.position();
        String key = field.readString(in);
        int type = readCode(site, structStart, site.qualifier(), keyType);
        return key == null || replace(start, field, key, CoordinatorKeys.map(type, key, handler));
    }

    private boolean visitProtocolType(FieldPlan field) {
        String declared = field.readString(in);
        if (declared != null) {
            protocolType = declared;
        }
        return true;
    }

    private boolean visitConsumerProtocol(FieldPlan field, boolean isSubscription) {
        int lengthStart = in.position();
        int length = Math.max(field.readLength(in), 0);
        int start = in.position();
        int outer = in.narrow(length);
        boolean isConsumer = protocolType == null
                ? length > 0 && (isSubscription || ConsumerProtocol.isAssignment(in))
                : length > 0 && protocolType.equals(ConsumerProtocol.TYPE);
        if (isConsumer) {
            walkSelected(ConsumerProtocol.readVersion(in, isSubscription).select(EntitySite.SELECTOR));
        }
        in.widen(outer);
        int growth = splices.growthFrom(start);
        if (growth != 0) {
            splices.replaceLength(lengthStart, start, field, length + growth);
        }
        return true;
    }

    private boolean visitEmbeddedMessage(FieldPlan field) {
        if (field.readLength(in) > 0) {
            throw new UnsupportedEntityException("the entities of an embedded request or response are not supported");
        }
        return true;
    }

    /** Reads an int8 field of the current struct, or returns a default if this version lacks it. */
    private int readCode(EntitySite site, int structStart, @Nullable FieldPlan field, int absent) {
        FrameCursor code = site.struct().find(in, structStart, field);
        return code == null ? absent : code.readInt8();
    }

    /** Replaces the string that was just read, and returns false if it is dropped instead. */
    private boolean replace(int start, FieldPlan field, String original, @Nullable String mapped) {
        if (mapped != null && !mapped.equals(original)) {
            splices.replaceString(start, in.position(), field, mapped);
        }
        return mapped != null;
    }

    static @Nullable UUID nonZero(UUID id) {
        return (id.getMostSignificantBits() | id.getLeastSignificantBits()) == 0 ? null : id;
    }
}
