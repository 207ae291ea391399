package dev.wirecord.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.Version;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleSerializers;

/**
 * The Jackson 3 module for records with Wirecord's types; it does what {@link WirecordJackson2Module} does. On the class
 * path, {@code findAndAddModules()} and Spring Boot register it. On the module path, pass it to {@code addModule}.
 */
@SuppressWarnings("exports") // Only programs that use Jackson themselves need this class.
public final class WirecordJackson3Module extends JacksonModule {

    /** Creates the module. */
    public WirecordJackson3Module() {}

    @Override
    public String getModuleName() {
        return "wirecord";
    }

    @Override
    public Version version() {
        return Version.unknownVersion();
    }

    @Override
    public void setupModule(SetupContext context) {
        SimpleSerializers values = new SimpleSerializers();
        values.addSerializer(OpenEnum.class, new EnumWriter(null, /* isKey= */ false));
        values.addSerializer(TaggedFields.class, new TagsWriter());
        context.addSerializers(values);
        SimpleSerializers keys = new SimpleSerializers();
        keys.addSerializer(OpenEnum.class, new EnumWriter(null, /* isKey= */ true));
        context.addKeySerializers(keys);
        context.addDeserializers(new Readers());
        context.addKeyDeserializers(
                (type, config, bean) -> isOpenEnum(type) ? new EnumKeyReader(type.containedType(0)) : null);
        // Removing the property instead would shift the others in a record that is written as an array.
        context.configOverride(TaggedFields.class)
                .setIncludeAsProperty(JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, null));
    }

    private static boolean isOpenEnum(JavaType type) {
        return type.hasRawClass(OpenEnum.class)
                && type.containedTypeOrUnknown(0).getRawClass().isEnum();
    }

    private static final class Readers extends Deserializers.Base {

        @Override
        public @Nullable ValueDeserializer<?> findBeanDeserializer(
                JavaType type, DeserializationConfig config, BeanDescription.Supplier bean) {
            if (isOpenEnum(type)) {
                return new EnumReader(type.containedType(0), null);
            }
            return type.hasRawClass(TaggedFields.class) ? new TagsReader() : null;
        }

        @Override
        public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
            return type == OpenEnum.class || type == TaggedFields.class;
        }
    }

    @SuppressWarnings("rawtypes") // A class literal is raw.
    private static final class EnumWriter extends ValueSerializer<OpenEnum> {

        private final @Nullable BeanProperty property;
        private final boolean isKey;

        EnumWriter(@Nullable BeanProperty property, boolean isKey) {
            this.property = property;
            this.isKey = isKey;
        }

        @Override
        public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty user) {
            return new EnumWriter(user, isKey);
        }

        @Override
        public void serialize(OpenEnum value, JsonGenerator out, SerializationContext context) {
            Object json = value.isKnown() ? value.constant().orElseThrow() : UnknownEnumText.format(value);
            Class<?> type = json instanceof Enum<?> constant ? constant.getDeclaringClass() : String.class;
            (isKey ? context.findKeySerializer(type, property) : context.findContentValueSerializer(type, property))
                    .serialize(json, out, context);
        }

        @Override
        public void serializeWithType(
                OpenEnum value, JsonGenerator out, SerializationContext context, TypeSerializer types) {
            var id = types.writeTypePrefix(out, context, types.typeId(value, JsonToken.VALUE_STRING));
            serialize(value, out, context);
            types.writeTypeSuffix(out, context, id);
        }
    }

    private static final class EnumReader extends ValueDeserializer<OpenEnum<?>> {

        private final JavaType enumType;
        private final @Nullable BeanProperty property;

        EnumReader(JavaType enumType, @Nullable BeanProperty property) {
            this.enumType = enumType;
            this.property = property;
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty user) {
            return new EnumReader(enumType, user);
        }

        @Override
        public @Nullable OpenEnum<?> deserialize(JsonParser in, DeserializationContext context) {
            OpenEnum<?> unknown = in.hasToken(JsonToken.VALUE_STRING)
                    ? UnknownEnumText.parse(enumType.getRawClass(), in.getString())
                    : null;
            return unknown != null
                    ? unknown
                    : UnknownEnumText.wrap(context.findContextualValueDeserializer(enumType, property)
                            .deserialize(in, context));
        }

        @Override
        public Object deserializeWithType(JsonParser in, DeserializationContext context, TypeDeserializer types) {
            return types.deserializeTypedFromScalar(in, context);
        }
    }

    private static final class EnumKeyReader extends KeyDeserializer {

        private final JavaType enumType;

        EnumKeyReader(JavaType enumType) {
            this.enumType = enumType;
        }

        @Override
        public @Nullable Object deserializeKey(String key, DeserializationContext context) {
            OpenEnum<?> unknown = UnknownEnumText.parse(enumType.getRawClass(), key);
            return unknown != null
                    ? unknown
                    : UnknownEnumText.wrap(
                            context.findKeyDeserializer(enumType, null).deserializeKey(key, context));
        }
    }

    private static final class TagsWriter extends ValueSerializer<TaggedFields> {

        @Override
        public boolean isEmpty(SerializationContext context, TaggedFields value) {
            return true;
        }

        @Override
        public void serialize(TaggedFields value, JsonGenerator out, SerializationContext context) {
            out.writeNull();
        }

        @Override
        public void serializeWithType(
                TaggedFields value, JsonGenerator out, SerializationContext context, TypeSerializer types) {
            out.writeNull();
        }
    }

    private static final class TagsReader extends ValueDeserializer<TaggedFields> {

        @Override
        public TaggedFields deserialize(JsonParser in, DeserializationContext context) {
            in.skipChildren();
            return TaggedFields.EMPTY;
        }

        @Override
        public Object deserializeWithType(JsonParser in, DeserializationContext context, TypeDeserializer types) {
            return deserialize(in, context);
        }

        @Override
        public TaggedFields getNullValue(DeserializationContext context) {
            return TaggedFields.EMPTY;
        }
    }
}
