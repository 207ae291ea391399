/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [SchemaFields] src/test/resources/problems/SchemaFields/QuotaRequest.json:7: field GroupId: `fields` applies only to a struct, but the type is string. Remove `fields`.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
