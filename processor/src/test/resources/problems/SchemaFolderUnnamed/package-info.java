/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [SchemaFolderUnnamed] No schema directory is configured. Pass the processor option `-Awirecord.schemas=<directory>`.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
