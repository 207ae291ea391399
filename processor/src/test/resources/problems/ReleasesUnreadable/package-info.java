/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [ReleasesUnreadable] wirecord.schemas.released must name a readable directory, but was "src/test/resources/problems/ReleasesUnreadable/released". Create the directory, or remove the option.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
