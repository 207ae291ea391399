package dev.wirecord.schemafile;

import java.util.Set;

/** The attributes that each kind of object in a schema file may have. */
public final class SchemaAttributes {

    public static final Set<String> MESSAGE = Set.of(
            "name",
            "type",
            "apiKey",
            "validVersions",
            "deprecatedVersions",
            "flexibleVersions",
            SchemaHeaders.ATTRIBUTE,
            "fields",
            "commonStructs",
            "listeners",
            "latestVersionUnstable");

    public static final Set<String> COMMON_STRUCT = Set.of("name", "versions", "deprecatedVersions", "fields");

    public static final Set<String> FIELD = Set.of(
            "name",
            "type",
            "versions",
            "nullableVersions",
            "default",
            "ignorable",
            "tag",
            "taggedVersions",
            "flexibleVersions",
            "mapKey",
            "entityType",
            "zeroCopy",
            "fields",
            "about");

    private SchemaAttributes() {}
}
