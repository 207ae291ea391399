/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [SchemaAttribute] src/test/resources/problems/SchemaAttribute/QuotaRequest.json:10: field Entries.Id: Unknown attribute "unit". Correct its name or upgrade Wirecord. Remove it only if it does not affect the wire format.
 // ^ [SchemaAttribute] src/test/resources/problems/SchemaAttribute/QuotaRequest.json:6: Unknown attribute "colour". Correct its name or upgrade Wirecord. Remove it only if it does not affect the wire format.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
