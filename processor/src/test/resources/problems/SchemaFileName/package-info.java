/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [SchemaFileName] src/test/resources/problems/SchemaFileName/GateLog.json.txt: The file has a text file extension, but schemas are read from .json files. Rename or remove it.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
