package dev.wirecord.processor.declaration;

import java.util.List;
import java.util.Set;
import javax.lang.model.SourceVersion;

/** Names that synthetic structs avoid, so that both our codec and the output of Kafka's generator compile. */
final class ReservedNames {

    // Kafka's generator makes a nested class of each struct, which would shadow these.
    private static final Set<String> CLASSES = words("""
            ApiMessage ArrayList ArrayOf Arrays BaseRecords Boolean Byte ByteBuffer ByteUtils Bytes Collection
            CompactArrayOf Double Element Field ImplicitLinkedHashCollection ImplicitLinkedHashMultiCollection
            Integer Iterator List Long MemoryRecords Message MessageSizeAccumulator MessageUtil NullableSchema
            Object ObjectSerializationCache Objects Override RawTaggedField RawTaggedFieldWriter Readable
            RuntimeException Schema Short StandardCharsets String TaggedFieldsSection Type
            UnsupportedVersionException Uuid Writable
            """);

    // Methods without parameters of a record or of a class from Kafka's generator.
    private static final Set<String> MEMBERS = words("""
            clone duplicate finalize getClass hashCode highestSupportedVersion lowestSupportedVersion
            notify notifyAll toString unknownTaggedFields wait
            """);

    private ReservedNames() {}

    static boolean isStruct(String name) {
        return CLASSES.contains(name);
    }

    /** Returns a struct's name, and the class names that Kafka's generator uses for a request, response or keyed array. */
    static List<String> generatedFor(String struct) {
        return List.of(struct, struct + "Data", struct + "Collection");
    }

    static boolean isComponent(String name) {
        return SourceVersion.isKeyword(name) || MEMBERS.contains(name);
    }

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+"));
    }
}
