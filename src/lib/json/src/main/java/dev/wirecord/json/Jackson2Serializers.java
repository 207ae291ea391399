package dev.wirecord.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerBuilder;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.std.StdKeySerializers;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes Wirecord's types with Jackson 2. It replaces only Jackson's defaults, because a registered serializer would
 * override the ones that the program has registered earlier.
 */
final class Jackson2Serializers extends BeanSerializerModifier {

    private static final long serialVersionUID = 1L;

    @Override
    public BeanSerializerBuilder updateBuilder(
            SerializationConfig config, BeanDescription bean, BeanSerializerBuilder builder) {
        if (handles(config, OpenEnum.class, bean.getBeanClass())) {
            return new FixedBuilder(builder, new EnumWriter(null, /* isKey= */ false));
        }
        return handles(config, TaggedFields.class, bean.getBeanClass())
                ? new FixedBuilder(builder, new TagsWriter())
                : builder;
    }

    @Override
    public JsonSerializer<?> modifyKeySerializer(
            SerializationConfig config, JavaType type, BeanDescription bean, JsonSerializer<?> serializer) {
        return serializer instanceof StdKeySerializers.Default && handles(config, OpenEnum.class, type.getRawClass())
                ? new EnumWriter(null, /* isKey= */ true)
                : serializer;
    }

    // Not in changeProperties, where modules such as Blackbird replace the writers.
    @Override
    public List<BeanPropertyWriter> orderProperties(
            SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
        List<BeanPropertyWriter> writers = new ArrayList<>(properties);
        writers.replaceAll(writer -> writer.getType().hasRawClass(TaggedFields.class)
                        && !writer.hasSerializer()
                        && !writer.isUnwrapping()
                        && writer.getAnnotation(JsonInclude.class) == null
                ? new TagsProperty(writer, writer.getFullName())
                : writer);
        return writers;
    }

    private static boolean handles(SerializationConfig config, Class<?> type, Class<?> actual) {
        return type.isAssignableFrom(actual) && config.findMixInClassFor(type) == null;
    }

    /** Skips building the bean serializer, which needs reflective access that the module path denies. */
    private static final class FixedBuilder extends BeanSerializerBuilder {

        private final JsonSerializer<?> serializer;

        FixedBuilder(BeanSerializerBuilder original, JsonSerializer<?> serializer) {
            super(original);
            this.serializer = serializer;
        }

        @Override
        public JsonSerializer<?> build() {
            return serializer;
        }
    }

    /** Omits the property. Removing it instead would shift the others in a record that is written as an array. */
    private static final class TagsProperty extends BeanPropertyWriter {

        private static final long serialVersionUID = 1L;

        TagsProperty(BeanPropertyWriter original, PropertyName name) {
            super(original, name);
        }

        @Override
        protected BeanPropertyWriter _new(PropertyName name) {
            return new TagsProperty(this, name);
        }

        @Override
        public void serializeAsField(Object bean, JsonGenerator out, SerializerProvider context) throws Exception {
            JsonSerializer<?> serializer = context.findValueSerializer(TaggedFields.class);
            if (!(serializer instanceof TagsWriter)) {
                super.serializeAsField(bean, out, context);
            }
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
}
