/** Messages that are described elsewhere. */
    @KafkaSchemas
 // ^ note [ReleasedDraftRenamed] src/test/resources/problems/ReleasedDraftRenamed/WipeRequest.json:4: field Force: The released component WipeRequest.validateOnly now holds the field Force, which has its place in the draft version 1. If that is a rename, remove `latestVersionUnstable` from the released copy of the request. If it is another field, set the `versions` of ValidateOnly to "none" in the released copy, so that the component rejects values.
package org.example;

import dev.wirecord.annotation.KafkaSchemas;
