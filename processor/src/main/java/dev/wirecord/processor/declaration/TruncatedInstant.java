package dev.wirecord.processor.declaration;

import dev.wirecord.processor.diagnostic.SourceAnchor;

/**
 * An {@code Instant} that no adapter converts, so that a message truncates it to milliseconds.
 *
 * @param component the component that has it anywhere in its type
 * @param needsNumber whether it is a map key or has an attribute of numbers, so that it cannot become a struct
 * @param isAdapterResult whether a custom adapter returns it, so that no further adapter can convert it
 */
public record TruncatedInstant(SourceAnchor component, boolean needsNumber, boolean isAdapterResult) {}
