package dev.wirecord.testing;

import dev.wirecord.explain.FieldValues;

/**
 * A record and its encoding in one version.
 *
 * @param origin the name of the value in a failure, such as "example 2"
 * @param wire the encoded bytes as the schema reads them
 */
record Sample<T>(T value, String origin, int version, FieldValues wire) {}
