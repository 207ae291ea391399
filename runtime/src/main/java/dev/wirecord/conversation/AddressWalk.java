package dev.wirecord.conversation;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.FieldWalk;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.plan.Selector;
import dev.wirecord.plan.StructPlan;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.ScalarType;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Replaces the host and port of every struct in a response that has both. */
final class AddressWalk extends FieldWalk<AddressWalk.Endpoint> {

    /** The fields beside a host. */
    record Endpoint(
            StructPlan struct, FieldPlan port, @Nullable FieldPlan nodeId) {}

    private static final Selector<Endpoint> HOSTS = (message, struct, field) -> select(struct, field);
    private static final int MAX_UINT16 = 0xffff;

    private final UnaryOperator<BrokerAddress> replacement;

    private AddressWalk(FrameCursor in, UnaryOperator<BrokerAddress> replacement) {
        super(in);
        this.replacement = replacement;
    }

    /** Returns the new frame, or the given one if no address changes. */
    static ByteBuffer replace(MessagePlan plan, ByteBuffer response, UnaryOperator<BrokerAddress> replacement) {
        AddressWalk walk = new AddressWalk(plan.openFrame(response), replacement);
        walk.walkSelected(plan.select(HOSTS));
        return walk.splices.isEmpty() ? response : walk.splices.copy(walk.in);
    }

    private static @Nullable Endpoint select(StructPlan struct, FieldPlan field) {
        if (!field.schema().name().equals("Host") || field.schema().type() != ScalarType.STRING) {
            return null;
        }
        FieldPlan port = struct.field("Port");
        FieldType portType = port == null ? null : port.schema().type();
        if (port == null || (portType != ScalarType.INT32 && portType != ScalarType.UINT16)) {
            return null;
        }
        FieldPlan nodeId = Stream.of("NodeId", "BrokerId", "LeaderId")
                .map(struct::field)
                .filter(Objects::nonNull)
                .filter(id -> id.schema().type() == ScalarType.INT32)
                .findFirst()
                .orElse(null);
        return new Endpoint(struct, port, nodeId);
    }

    @Override
    protected boolean visit(Endpoint endpoint, FieldPlan field, int structStart) {
        int hostStart = in.position();
        String host = field.readString(in);
        FrameCursor portInput = endpoint.struct.find(in, structStart, endpoint.port);
        if (host == null || host.isEmpty() || portInput == null) {
            return true;
        }
        int portStart = portInput.position();
        boolean isUint16 = endpoint.port.schema().type() == ScalarType.UINT16;
        int port = isUint16 ? Short.toUnsignedInt(portInput.readInt16()) : portInput.readInt32();
        if (port <= 0) {
            return true;
        }
        FrameCursor nodeId = endpoint.struct.find(in, structStart, endpoint.nodeId);
        BrokerAddress own = new BrokerAddress(nodeId == null ? -1 : nodeId.readInt32(), host, port);
        BrokerAddress other = replacement.apply(own);
        if (isUint16 && (other.port() < 0 || other.port() > MAX_UINT16)) {
            throw new InvalidValueException("port must be between 0 and 65535, but was " + other.port());
        }
        if (!other.equals(own)) {
            splices.replaceString(hostStart, in.position(), field, other.host());
            splices.replaceInt(portStart, portInput.position(), other.port());
        }
        return true;
    }
}
