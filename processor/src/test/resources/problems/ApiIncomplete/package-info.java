/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [ApiIncomplete] src/test/resources/problems/ApiIncomplete/QuotaRequest.json:2: API 1000 has a request, but no response. Add the schema of the response, or list that of the request in `resources`.
 // ^ [ApiIncomplete] src/test/resources/problems/ApiIncomplete/TokenResponse.json:2: API 1001 has a response, but no request. Add the schema of the request, or list that of the response in `resources`.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
