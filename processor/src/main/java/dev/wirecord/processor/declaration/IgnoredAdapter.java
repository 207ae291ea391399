package dev.wirecord.processor.declaration;

import dev.wirecord.processor.diagnostic.SourceAnchor;

/**
 * An adapter of a message that a Kotlin property uses as a struct, and that the outer message lacks. The class file has no
 * {@code @SuppressWarnings}, so only the wire lock can tell that the property was released without the adapter.
 *
 * @param property the property of the outer message
 * @param nested the simple name of the inner message
 * @param adapter the name of the adapter
 */
public record IgnoredAdapter(SourceAnchor property, String nested, String adapter) {}
