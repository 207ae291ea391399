/** Messages that are described elsewhere. */
    @KafkaSchemas(folders = {"requests", "responses"})
    //                      ^ [SchemaFolderMissing] The schema directory src/test/resources/problems/SchemaFolderMissing/requests does not exist. Create it, or correct its path.
    //                      ^ [SchemaFolderMissing] The schema directory src/test/resources/problems/SchemaFolderMissing/responses does not exist. Create it, or correct its path.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
