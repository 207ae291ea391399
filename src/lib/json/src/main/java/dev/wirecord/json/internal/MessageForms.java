package dev.wirecord.json.internal;

import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** A schema and its JSON forms, which are created on the first use of a version. Thread-safe. */
public final class MessageForms {

    final Versions draft;

    private final MessageSchema schema;
    private final Map<Integer, StructForm> bodies = new ConcurrentHashMap<>();
    private final Map<StructOutline, AtomicReferenceArray<Member>> lastMembers = new ConcurrentHashMap<>();

    /** The factories by version, guarded by this object. */
    private final Map<Integer, FormFactory> factories = new HashMap<>();

    private volatile @Nullable StructOutline outline;

    public MessageForms(MessageSchema schema) {
        this.schema = schema;
        this.draft = WriteRanges.draft(schema);
    }

    public MessageSchema schema() {
        return schema;
    }

    /** Returns the fields of the message in all versions. */
    public StructOutline outline() {
        StructOutline known = outline;
        return known != null ? known : createOutline();
    }

    private synchronized StructOutline createOutline() {
        if (outline == null) {
            outline = StructOutline.of(schema);
        }
        return outline;
    }

    StructForm body(int version) {
        StructForm body = bodies.get(version);
        if (body != null) {
            return body;
        }
        schema.requireVersion(version);
        return bodies.computeIfAbsent(version, this::createBody);
    }

    private synchronized StructForm createBody(int version) {
        return FormFactory.of(schema, version, factories).body();
    }

    synchronized Member member(StructOutline struct, StructOutline.Field field, int version) {
        return FormFactory.of(schema, version, factories)
                .members(struct.schema())
                .get(field.index());
    }

    /** Returns a field's member in the highest version, which has the form of the last version with the field. */
    Member lastMember(StructOutline struct, StructOutline.Field field) {
        AtomicReferenceArray<Member> members = lastMembers.get(struct);
        if (members == null) {
            members = lastMembers.computeIfAbsent(
                    struct, key -> new AtomicReferenceArray<>(key.fields().size()));
        }
        Member member = members.get(field.index());
        if (member == null) {
            member = member(struct, field, schema.versions().highest());
            members.set(field.index(), member);
        }
        return member;
    }
}
