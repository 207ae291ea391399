package dev.wirecord.json;

import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;

/**
 * The Jackson 2 module for records with Wirecord's types. {@code findAndRegisterModules()} registers it.
 *
 * <ul>
 *   <li>An {@link OpenEnum} is written and read like its enum, with that enum's annotations and the mapper's settings. An
 *       unknown value is a string such as {@code "unknown(7)"}. The object that Jackson writes without the module is
 *       read too.
 *   <li>{@link TaggedFields} are left out, and are read as empty whatever the JSON has.
 * </ul>
 *
 * <p>A program's own serializer or deserializer for either type takes precedence, in any order of registration. A type
 * that has a mix-in is left to Jackson.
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
        context.addBeanSerializerModifier(new Jackson2Serializers());
        Object owner = context.getOwner();
        Jackson2Deserializers deserializers = new Jackson2Deserializers(
                owner instanceof ObjectMapper mapper
                        ? mapper.getDeserializationContext().getFactory()
                        : null);
        context.addDeserializers(deserializers);
        context.addKeyDeserializers(deserializers);
    }
}
