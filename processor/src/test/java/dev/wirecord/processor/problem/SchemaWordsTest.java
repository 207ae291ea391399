package dev.wirecord.processor.problem;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.processor.fixture.DiagnosticText;
import dev.wirecord.processor.fixture.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Problems of schemas say what to write in a schema, and not in an annotation. */
class SchemaWordsTest {

    private static final String UNDO = " If the field is already released, undo your edit instead.";

    @TempDir
    private Path folder;

    private void assertProblems(String schema, String... expected) throws IOException {
        RuleCase rule = new RuleCase("", List.of(), List.of(schema));
        List<String> given = rule.compile(folder).diagnostics().stream()
                .map(each -> DiagnosticText.of(each).replace(Folders.withSlashes(folder) + "/", ""))
                .toList();
        assertEquals(String.join("\n", expected), String.join("\n", given));
    }

    @Test
    void ofFields() throws IOException {
        assertProblems(
                """
                {
                  "type": "data", "name": "Rule", "validVersions": "0-4", "flexibleVersions": "2+",
                  "fields": [
                    {"name": "A-b", "type": "int32", "versions": "0+"},
                    {"name": "B", "type": "int32", "versions": "2+", "taggedVersions": "2+"},
                    {"name": "C", "type": "string", "versions": "0+", "default": "null"},
                    {"name": "D", "type": "int32", "versions": "0+", "default": "one"},
                    {"name": "E", "type": "int32", "versions": "0+",
                     "nullableVersions": "0+"},
                    {"name": "F", "type": "string", "versions": "0+", "entityType": "brokerId"},
                    {"name": "G", "type": "int32", "versions": "0+", "flexibleVersions": "none"},
                    {"name": "H", "type": "int32", "versions": "0+", "tag": 0, "taggedVersions": "1+"}
                  ]
                }
                """,
                "[FieldName] Rule1.json:4: field A-b: The name of a field must be ASCII letters and digits, "
                        + "starting with a letter, but was \"A-b\". " + "Write `\"name\": \"AB\"`.",
                "[EntityType] Rule1.json:10: field F: `\"entityType\": \"brokerId\"` requires the type int32, "
                        + "but f is a String. Remove it.",
                "[FlexibleOverrideType] Rule1.json:11: field G: `flexibleVersions` can differ from that of the "
                        + "message only for a string or bytes, but g is an int. Remove `flexibleVersions`.",
                "[TagMissing] Rule1.json:5: field B: A field that is tagged in versions 2+ requires `tag`. "
                        + "For a new field, add `\"tag\": 1`." + UNDO,
                "[TagBeforeFlexible] Rule1.json:12: field H: h is tagged from version 1, "
                        + "but Rule is flexible only from version 2, and only flexible versions have tags. "
                        + "For a new field, write `\"versions\": \"2+\"` and `\"taggedVersions\": \"2+\"`. "
                        + "For a released untagged field, raise Rule to \"0-5\" and write "
                        + "`\"versions\": \"0+\"` and `\"taggedVersions\": \"5+\"`.",
                "[PrimitiveNullable] Rule1.json:9: field E: e is an int, which cannot be null. "
                        + "Remove `nullableVersions`. To make an unreleased field optional, "
                        + "also wrap it in a nullable struct.",
                "[DefaultNull] Rule1.json:6: field C: c is null by default, so it must be nullable in all of "
                        + "its versions, 0+, but `nullableVersions` was \"none\". "
                        + "For a new field, write `\"nullableVersions\": \"0+\"`." + UNDO,
                "[DefaultUnreadable] Rule1.json:7: field D: \"one\" is not a valid default for d: an int32 is a number from "
                        + "-2147483648 to 2147483647, decimal or 0x hex. "
                        + "For a new field, correct or remove `default`." + UNDO);
    }

    @Test
    void ofMessagesAndStructs() throws IOException {
        assertProblems(
                """
                {
                  "type": "request", "apiKey": 900,
                  "name": "Rule", "validVersions": "0-4", "flexibleVersions": "none",
                  "fields": [
                    {"name": "A", "type": "Outer", "versions": "0-1", "fields": [
                      {"name": "B", "type": "Inner", "versions": "2+", "fields": []}]}
                  ]
                }
                """,
                "[RequestName] Rule1.json:3: The name of a request must end in Request, but was \"Rule\". "
                        + "Write `\"name\": \"RuleRequest\"`.",
                "[StructNever] Rule1.json:6: field A.B: b is never encoded, because it has versions 2+, "
                        + "but the enclosing struct has only versions 0-1 of Rule. "
                        + "Remove the field if no other message uses it. "
                        + "Write \"0+\" only if those versions are unreleased.");
    }
}
