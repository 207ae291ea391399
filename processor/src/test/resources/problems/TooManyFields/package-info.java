/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [TooManyFields] src/test/resources/problems/TooManyFields/QuotaLog.json:6: field Entries: A record can have at most 254 fields, where an int64, uint32 or float64 counts as two and a tag section as one, but Entry has 255. Move unreleased fields into a struct; moving released fields can change the wire format.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
