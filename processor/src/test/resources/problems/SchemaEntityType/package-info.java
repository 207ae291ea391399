/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ note [SchemaEntityType] src/test/resources/problems/SchemaEntityType/GateLog.json:6: field Stream: Unknown entity type "streamId". It does not affect the wire format, and is ignored.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
