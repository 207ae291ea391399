/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ note [ReleasedMessageRemoved] src/test/resources/problems/ReleasedMessageRemoved/released/1.0/Door.json:2: The released message Door was deleted or retired. It stays as it was released, unless `exclude` names its file.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
