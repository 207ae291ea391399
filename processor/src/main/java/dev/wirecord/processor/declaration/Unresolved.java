package dev.wirecord.processor.declaration;

import java.util.List;
import javax.lang.model.element.Element;

/**
 * A type or an annotation value that a message needs, and that the compiler has not resolved. Another processor may still
 * generate it.
 *
 * @param name the missing type, or a description of the annotation value
 * @param owner the element whose declaration refers to it
 * @param path the structs, fields and adapter methods that lead to it, starting at the message
 */
public record Unresolved(String name, Element owner, List<Element> path) {}
