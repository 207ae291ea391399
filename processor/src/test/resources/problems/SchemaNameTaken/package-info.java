/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [SchemaNameTaken] src/test/resources/problems/SchemaNameTaken/Second.json:4: The name QuotaRequest is already used by src/test/resources/problems/SchemaNameTaken/First.json:4. Rename one of the messages, exclude one of the files, or let files of later directories replace earlier ones with @KafkaSchemas(replace = true).
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
