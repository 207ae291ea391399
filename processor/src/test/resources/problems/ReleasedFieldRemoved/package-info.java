/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ note [ReleasedFieldRemoved] src/test/resources/problems/ReleasedFieldRemoved/Gate.json:1: The released component Gate.width matches no field of versions 0. It stays in the record, but is no longer read or written.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
