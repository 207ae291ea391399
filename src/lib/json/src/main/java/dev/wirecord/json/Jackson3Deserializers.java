package dev.wirecord.json;

import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DeserializerFactoryConfig;
import tools.jackson.databind.deser.BasicDeserializerFactory;
import tools.jackson.databind.deser.DeserializerFactory;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.KeyDeserializers;
import tools.jackson.databind.deser.jdk.EnumDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;

/** Reads Wirecord's types with Jackson 3, unless the program has its own deserializer or a mix-in. */
final class Jackson3Deserializers extends Deserializers.Base implements KeyDeserializers {

    /** What was registered before the module. Jackson itself prefers what is registered after it. */
    private final DeserializerFactoryConfig earlier;

    Jackson3Deserializers(@Nullable DeserializerFactory factory) {
        earlier = factory instanceof BasicDeserializerFactory basic
                ? basic.getFactoryConfig()
                : new DeserializerFactoryConfig();
    }

    @Override
    public @Nullable ValueDeserializer<?> findBeanDeserializer(
            JavaType type, DeserializationConfig config, BeanDescription.Supplier bean) {
        if (!(isOpenEnum(type) || type.hasRawClass(TaggedFields.class)) || hasMixIn(type, config)) {
            return null;
        }
        for (Deserializers others : earlier.deserializers()) {
            ValueDeserializer<?> own = others.findBeanDeserializer(type, config, bean);
            if (own != null) {
                return own;
            }
        }
        return isOpenEnum(type) ? new EnumReader(type.containedType(0), null) : new TagsReader();
    }

    @Override
    public @Nullable KeyDeserializer findKeyDeserializer(
            JavaType type, DeserializationConfig config, BeanDescription.Supplier bean) {
        if (!isOpenEnum(type) || hasMixIn(type, config)) {
            return null;
        }
        for (KeyDeserializers others : earlier.keyDeserializers()) {
            KeyDeserializer own = others.findKeyDeserializer(type, config, bean);
            if (own != null) {
                return own;
            }
        }
        return new EnumKeyReader(type.containedType(0));
    }

    @Override
    public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
        return type == OpenEnum.class || type == TaggedFields.class;
    }

    private static boolean hasMixIn(JavaType type, DeserializationConfig config) {
        return config.findMixInClassFor(type.getRawClass()) != null;
    }

    private static boolean isOpenEnum(JavaType type) {
        return type.hasRawClass(OpenEnum.class)
                && type.containedTypeOrUnknown(0).getRawClass().isEnum();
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
            ValueDeserializer<?> constants = context.findContextualValueDeserializer(enumType, property);
            // After a type id, the parser is already inside the object.
            if (in.hasToken(JsonToken.START_OBJECT) || in.hasToken(JsonToken.PROPERTY_NAME)) {
                return readObject(in, context, constants);
            }
            OpenEnum<?> unknown = in.hasToken(JsonToken.VALUE_STRING)
                    ? UnknownEnumText.parse(enumType.getRawClass(), in.getString())
                    : null;
            return unknown != null ? unknown : UnknownEnumText.wrap(constants.deserialize(in, context));
        }

        private @Nullable OpenEnum<?> readObject(
                JsonParser in, DeserializationContext context, ValueDeserializer<?> constants) {
            JsonNode object = context.readTree(in);
            Map<String, JsonNode> members = new HashMap<>();
            object.properties()
                    .forEach(member -> members.put(OpenEnumObjects.normalize(member.getKey()), member.getValue()));
            if (!OpenEnumObjects.matches(members.keySet(), constants instanceof EnumDeserializer)) {
                try (JsonParser again = object.traverse(context)) {
                    again.nextToken();
                    return UnknownEnumText.wrap(constants.deserialize(again, context));
                }
            }
            members.values().removeIf(JsonNode::isNull);
            JsonNode constant = members.get(OpenEnumObjects.CONSTANT);
            if (constant != null) {
                return UnknownEnumText.wrap(context.readTreeAsValue(constant, enumType));
            }
            JsonNode name = members.get(OpenEnumObjects.NAME);
            JsonNode code = members.get(OpenEnumObjects.CODE);
            return OpenEnumObjects.unknown(
                    enumType.getRawClass(),
                    name == null ? null : context.readTreeAsValue(name, String.class),
                    code == null ? 0 : context.readTreeAsValue(code, int.class));
        }

        @Override
        public Object deserializeWithType(JsonParser in, DeserializationContext context, TypeDeserializer types) {
            return types.deserializeTypedFromAny(in, context);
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
