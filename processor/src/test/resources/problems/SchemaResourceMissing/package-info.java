/** Messages that are described elsewhere. */
    @KafkaSchemas(resources = "common/message/NoSuchRequest.json")
    //                        ^ [SchemaResourceMissing] common/message/NoSuchRequest.json is not on the class path. Add the dependency that contains it, or correct its name.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
