/** Messages that are described elsewhere. */
    @KafkaSchemas(folders = "../common")
    //                      ^ [ReleaseOutside] ../common is outside the schema directory, so no release has a copy of it. Pass a directory that contains it to `-Awirecord.schemas`.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
