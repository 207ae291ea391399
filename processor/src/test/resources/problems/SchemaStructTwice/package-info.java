/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [SchemaStructTwice] src/test/resources/problems/SchemaStructTwice/QuotaRequest.json:15: field Second: The struct Entry is defined twice. Define it once, in commonStructs.
 // ^ [SchemaStructTwice] src/test/resources/problems/SchemaStructTwice/QuotaRequest.json:18: field Third: The struct Common is defined twice. Define it once, in commonStructs.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
