package dev.wirecord.entity;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.MessagePlan;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What only the request says about the entities of its response.
 *
 * @param keyType FindCoordinator's key type
 * @param protocolType JoinGroup's protocol type, which responses repeat only from version 7
 */
record RequestContext(int keyType, @Nullable String protocolType) {

    static final RequestContext NONE = new RequestContext(CoordinatorKeys.GROUP, null);

    static RequestContext read(CodecRegistry registry, RequestId id, ByteBuffer request) {
        boolean isJoinGroup = id.apiKey() == ApiKeys.JOIN_GROUP;
        if (!isJoinGroup && id.apiKey() != ApiKeys.FIND_COORDINATOR) {
            return NONE;
        }
        MessagePlan plan = MessagePlan.of(registry.request(id.apiKey()), id.apiVersion());
        FieldPlan field = plan.body().field(isJoinGroup ? "ProtocolType" : "KeyType");
        try {
            FrameCursor in = new FrameCursor(request);
            in.skip(Integer.BYTES);
            plan.skipHeader(in);
            FrameCursor value = plan.body().find(in, in.position(), field);
            if (field == null || value == null) {
                return NONE;
            }
            return isJoinGroup
                    ? new RequestContext(NONE.keyType, field.readString(value))
                    : new RequestContext(value.readInt8(), null);
        } catch (MalformedMessageException e) {
            throw e.in(plan.schema().name(), plan.version());
        }
    }
}
