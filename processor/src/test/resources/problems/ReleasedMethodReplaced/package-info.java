/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ note [ReleasedMethodReplaced] src/test/resources/problems/ReleasedMethodReplaced/Gate.json:5: field Builder: The new field Builder replaces the released method Gate.builder(). To keep the method and give the component a suffix, set `@KafkaSchemas(keepBuilderMethods = true)`.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
