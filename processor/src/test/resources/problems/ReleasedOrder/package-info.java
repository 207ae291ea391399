/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [ReleasedOrder] src/test/resources/problems/ReleasedOrder/Gate.json:1: The components of Gate are now [height, width], but a released constructor takes the same types as [width, height]. Restore the order of the fields, or delete the message from the released schemas.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
