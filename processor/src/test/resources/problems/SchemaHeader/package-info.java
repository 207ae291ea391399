/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [SchemaHeader] src/test/resources/problems/SchemaHeader/QuotaRequest.json:6: "headerVersions" gives version 2 request header 4, but Wirecord writes header 2 for that version. Correct the attribute. If a version needs another header, upgrade Wirecord or remove that version from `validVersions`.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
