/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [SchemaZeroCopy] src/test/resources/problems/SchemaZeroCopy/QuotaRequest.json:7: field GroupId: `zeroCopy` applies only to bytes, but the type is string. Remove it.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
