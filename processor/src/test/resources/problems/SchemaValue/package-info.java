/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [SchemaValue] src/test/resources/problems/SchemaValue/QuotaNote.json:3: "note" is not a valid value of the attribute "type". Write "request", "response", "header", "metadata", "data", "coordinator-key" or "coordinator-value".
 // ^ [SchemaValue] src/test/resources/problems/SchemaValue/QuotaRequest.json:11: field Topic: "String" is not a valid value of the attribute "type". Write "string".
 // ^ [SchemaValue] src/test/resources/problems/SchemaValue/QuotaRequest.json:12: field Batches: "[]records" is not a valid value of the attribute "type". Write "records", or "[]" and a struct that has them.
 // ^ [SchemaValue] src/test/resources/problems/SchemaValue/QuotaRequest.json:6: "zookeeper" is not a valid value of the attribute "listeners". Write "broker" or "controller".
 // ^ [SchemaValue] src/test/resources/problems/SchemaValue/QuotaRequest.json:8: field GroupId: "text" is not a valid value of the attribute "type". Write a struct's name, "bool", "int8", "int16", "uint16", "int32", "uint32", "int64", "uuid", "float64", "string", "bytes" or "records", with "[]" before it or alone.
 // ^ [SchemaValue] src/test/resources/problems/SchemaValue/QuotaRequest.json:9: field Id: "first" is not a valid value of the attribute "tag". Write a number.
 // ^ [SchemaValue] src/test/resources/problems/SchemaValue/QuotaShape.json:2: "{...}" is not a valid value of the attribute "apiKey". Write a number.
 // ^ [SchemaValue] src/test/resources/problems/SchemaValue/QuotaShape.json:6: "Entry" is not a valid value of the attribute "commonStructs". Write objects in braces.
 // ^ [SchemaValue] src/test/resources/problems/SchemaValue/QuotaShape.json:9: field GroupId: "[...]" is not a valid value of the attribute "about". Write a text.
 // ^ [SchemaValue] src/test/resources/problems/SchemaValue/QuotaShape.json:9: field GroupId: "perhaps" is not a valid value of the attribute "mapKey". Write true or false.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
