package dev.wirecord.processor.declaration;

import dev.wirecord.processor.model.StructAccess;
import java.util.List;

/** The parts of a {@link StructDeclaration} that depend on whether its Java type is a record or a class. */
record StructMembers(List<FieldDeclaration> components, List<FieldDeclaration> retired, StructAccess access) {}
