package dev.wirecord.processor.problem;

import dev.wirecord.type.TaggedFields;

/** A record that a problem folder finds on its class path. */
public record LibraryLine(String id, TaggedFields unknown) {}
