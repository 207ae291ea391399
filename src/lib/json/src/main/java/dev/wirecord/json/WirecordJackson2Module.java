package dev.wirecord.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleSerializers;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The Jackson 2 module for records with Wirecord's types. {@code findAndRegisterModules()} registers it.
 *
 * <ul>
 *   <li>An {@link OpenEnum} is written and read like its enum, with that enum's annotations and the mapper's settings. An
 *       unknown value is a string such as {@code "unknown(7)"}.
 *   <li>{@link TaggedFields} are left out, and are read as empty whatever the JSON has.
 * </ul>
 *
 * <p>In Spring Boot 3, declare the module as a bean.
 *
 * <p>Without the module, Jackson and Gson write an {@code OpenEnum} as an object, and read an unknown code 0 as no
 * value. With Jackson, such map keys cannot be read, and neither can {@code TaggedFields} that were not empty. Gson
 * reads those as empty, and reads a name that is not a constant as an {@code OpenEnum} without a value, which the codec
 * rejects.
 */
@SuppressWarnings("exports") // Only programs that use Jackson themselves need this class.
public final class WirecordJackson2Module extends com.fasterxml.jackson.databind.Module {

    /** Creates the module. */
    public WirecordJackson2Module() {}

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
        public @Nullable JsonDeserializer<?> findBeanDeserializer(
                JavaType type, DeserializationConfig config, BeanDescription bean) {
            if (isOpenEnum(type)) {
                return new EnumReader(type.containedType(0), null);
            }
            return type.hasRawClass(TaggedFields.class) ? new TagsReader() : null;
        }
    }

    @SuppressWarnings("rawtypes") // A class literal is raw.
    private static final class EnumWriter extends JsonSerializer<OpenEnum> implements ContextualSerializer {

        private final @Nullable BeanProperty property;
        private final boolean isKey;

        EnumWriter(@Nullable BeanProperty property, boolean isKey) {
            this.property = property;
            this.isKey = isKey;
        }

        @Override
        public JsonSerializer<?> createContextual(SerializerProvider context, @Nullable BeanProperty user) {
            return new EnumWriter(user, isKey);
        }

        @Override
        public void serialize(OpenEnum value, JsonGenerator out, SerializerProvider context) throws IOException {
            Object json = value.isKnown() ? value.constant().orElseThrow() : UnknownEnumText.format(value);
            Class<?> type = json instanceof Enum<?> constant ? constant.getDeclaringClass() : String.class;
            (isKey ? context.findKeySerializer(type, property) : context.findValueSerializer(type, property))
                    .serialize(json, out, context);
        }

        @Override
        public void serializeWithType(
                OpenEnum value, JsonGenerator out, SerializerProvider context, TypeSerializer types)
                throws IOException {
            var id = types.writeTypePrefix(out, types.typeId(value, JsonToken.VALUE_STRING));
            serialize(value, out, context);
            types.writeTypeSuffix(out, id);
        }
    }

    private static final class EnumReader extends JsonDeserializer<OpenEnum<?>> implements ContextualDeserializer {

        private final JavaType enumType;
        private final @Nullable BeanProperty property;

        EnumReader(JavaType enumType, @Nullable BeanProperty property) {
            this.enumType = enumType;
            this.property = property;
        }

        @Override
        public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty user) {
            return new EnumReader(enumType, user);
        }

        @Override
        public @Nullable OpenEnum<?> deserialize(JsonParser in, DeserializationContext context) throws IOException {
            OpenEnum<?> unknown = in.hasToken(JsonToken.VALUE_STRING)
                    ? UnknownEnumText.parse(enumType.getRawClass(), in.getText())
                    : null;
            return unknown != null
                    ? unknown
                    : UnknownEnumText.wrap(context.findContextualValueDeserializer(enumType, property)
                            .deserialize(in, context));
        }

        @Override
        public Object deserializeWithType(JsonParser in, DeserializationContext context, TypeDeserializer types)
                throws IOException {
            return types.deserializeTypedFromScalar(in, context);
        }
    }

    private static final class EnumKeyReader extends KeyDeserializer {

        private final JavaType enumType;

        EnumKeyReader(JavaType enumType) {
            this.enumType = enumType;
        }

        @Override
        public @Nullable Object deserializeKey(String key, DeserializationContext context) throws IOException {
            OpenEnum<?> unknown = UnknownEnumText.parse(enumType.getRawClass(), key);
            return unknown != null
                    ? unknown
                    : UnknownEnumText.wrap(
                            context.findKeyDeserializer(enumType, null).deserializeKey(key, context));
        }
    }

    private static final class TagsWriter extends JsonSerializer<TaggedFields> {

        @Override
        public boolean isEmpty(SerializerProvider context, TaggedFields value) {
            return true;
        }

        @Override
        public void serialize(TaggedFields value, JsonGenerator out, SerializerProvider context) throws IOException {
            out.writeNull();
        }

        @Override
        public void serializeWithType(
                TaggedFields value, JsonGenerator out, SerializerProvider context, TypeSerializer types)
                throws IOException {
            out.writeNull();
        }
    }

    private static final class TagsReader extends JsonDeserializer<TaggedFields> {

        @Override
        public TaggedFields deserialize(JsonParser in, DeserializationContext context) throws IOException {
            in.skipChildren();
            return TaggedFields.EMPTY;
        }

        @Override
        public Object deserializeWithType(JsonParser in, DeserializationContext context, TypeDeserializer types)
                throws IOException {
            return deserialize(in, context);
        }

        @Override
        public TaggedFields getNullValue(DeserializationContext context) {
            return TaggedFields.EMPTY;
        }
    }
}
