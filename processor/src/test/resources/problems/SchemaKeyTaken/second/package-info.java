/** Those of a fork, beside them. */
    @KafkaSchemas(folders = "second")
 // ^ [SchemaKeyTaken] src/test/resources/problems/SchemaKeyTaken/second/QuotaRequest.json:1: API key 1000 is already used by the request QuotaRequest of package org.example.first, but a module can have only one codec for it. Exclude one of the files with @KafkaSchemas(exclude = ...), or put the packages into two modules and combine them with CodecRegistry.of(...).with(...).
 // ^ [SchemaKeyTaken] src/test/resources/problems/SchemaKeyTaken/second/QuotaResponse.json:1: API key 1000 is already used by the response QuotaResponse of package org.example.first, but a module can have only one codec for it. Exclude one of the files with @KafkaSchemas(exclude = ...), or put the packages into two modules and combine them with CodecRegistry.of(...).with(...).
package org.example.second;

import dev.wirecord.annotation.KafkaSchemas;
