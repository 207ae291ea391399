/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [SchemaAttribute] src/test/resources/problems/SchemaAttribute/QuotaRequest.json:10: field Entries.Id: The attribute "unit" is not one that Wirecord knows. Correct its name or upgrade Wirecord. Remove it only if it does not affect the wire format.
 // ^ [SchemaAttribute] src/test/resources/problems/SchemaAttribute/QuotaRequest.json:6: The attribute "colour" is not one that Wirecord knows. Correct its name or upgrade Wirecord. Remove it only if it does not affect the wire format.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
