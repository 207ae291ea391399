package dev.wirecord.processor.schemas;

import com.palantir.javapoet.ClassName;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.model.ReleasedMembers;
import java.util.Map;

/**
 * A message with the Java API of its earlier releases.
 *
 * @param declaration its newest schema, with the released Java names
 * @param members the constructors and map keys of its records
 * @param deleted whether the schemas no longer have it
 */
public record ImportedMessage(
        MessageDeclaration declaration, Map<ClassName, ReleasedMembers> members, boolean deleted) {}
