/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ [ReleaseName] src/test/resources/problems/ReleaseName/released/Gate.json is not a release. Put each release's schemas into a subdirectory that is named by its version, such as 1.0.
 // ^ [ReleaseName] src/test/resources/problems/ReleaseName/released/old is not a release. Put each release's schemas into a subdirectory that is named by its version, such as 1.0.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
