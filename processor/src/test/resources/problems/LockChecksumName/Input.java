package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(apiKey = 1100)
    record PayRequest(int cents) {
        @KafkaRetired
        record Retired(@KafkaField(after = "cents") int oldFee) {}
        //                                              ^ [LockChecksumName] Field Fee is now named OldFee. A client compares the names of a custom API's untagged fields with the server's, so calls between released and new programs would fail. Restore the name Fee. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
    }
}
