/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [ReleaseLayout] The release src/test/resources/problems/ReleaseLayout/released/1.0 has no schema in a directory that src/test/resources/problems/ReleaseLayout also has. Copy the schemas with the same relative paths.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
