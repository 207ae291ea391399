package dev.wirecord.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.BeanSerializerBuilder;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.jdk.JDKKeySerializers;

/**
 * Writes Wirecord's types with Jackson 3. It replaces only Jackson's defaults, because a registered serializer would
 * override the ones that the program has registered earlier.
 */
final class Jackson3Serializers extends ValueSerializerModifier {

    private static final long serialVersionUID = 1L;

    @Override
    public BeanSerializerBuilder updateBuilder(
            SerializationConfig config, BeanDescription.Supplier bean, BeanSerializerBuilder builder) {
        if (handles(config, OpenEnum.class, bean.getBeanClass())) {
            return new FixedBuilder(builder, new EnumWriter(null, /* isKey= */ false));
        }
        return handles(config, TaggedFields.class, bean.getBeanClass())
                ? new FixedBuilder(builder, new TagsWriter())
                : builder;
    }

    @Override
    public ValueSerializer<?> modifyKeySerializer(
            SerializationConfig config, JavaType type, BeanDescription.Supplier bean, ValueSerializer<?> serializer) {
        return serializer instanceof JDKKeySerializers.Default && handles(config, OpenEnum.class, type.getRawClass())
                ? new EnumWriter(null, /* isKey= */ true)
                : serializer;
    }

    // Not in changeProperties, where modules such as Blackbird replace the writers.
    @Override
    public List<BeanPropertyWriter> orderProperties(
            SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> properties) {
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

        private final ValueSerializer<?> serializer;

        FixedBuilder(BeanSerializerBuilder original, ValueSerializer<?> serializer) {
            super(original);
            this.serializer = serializer;
        }

        @Override
        public ValueSerializer<?> build() {
            return serializer;
        }
    }

    /** Omits the property. Removing it instead would shift the others in a record that is written as an array. */
    private static final class TagsProperty extends BeanPropertyWriter {

        TagsProperty(BeanPropertyWriter original, PropertyName name) {
            super(original, name);
        }

        @Override
        protected BeanPropertyWriter _new(PropertyName name) {
            return new TagsProperty(this, name);
        }

        @Override
        public void serializeAsProperty(Object bean, JsonGenerator out, SerializationContext context) throws Exception {
            ValueSerializer<?> serializer = context.findValueSerializer(TaggedFields.class);
            if (!(serializer instanceof TagsWriter)) {
                super.serializeAsProperty(bean, out, context);
            }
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
}
