/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [SchemaNameTaken] src/test/resources/problems/SchemaNameTaken/Second.json:4: The name QuotaRequest is already used by src/test/resources/problems/SchemaNameTaken/First.json:4. Rename one of the messages, leave out one of the files, or let those of later directories replace others: @KafkaSchemas(replace = true).
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
