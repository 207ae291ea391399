package dev.wirecord.processor.copy;

import dev.wirecord.processor.diagnostic.SourceAnchor;

/** A field, case or event that the user has declared. The fields of a synthetic struct belong to the member of that type. */
record Member(String label, SourceAnchor anchor) {}
