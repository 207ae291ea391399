package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            @KafkaField(adapter = ExactInstant.class) long at,
            //                                ^ [AdapterTarget] ExactInstant applies to Instant, but the component is long. Remove `adapter`, or move it to the component that has that type.
            @KafkaField(adapter = LongText.class) List<UUID> ids) {}
            //                            ^ [AdapterTarget] LongText applies to String, but the component is List<UUID>. Remove `adapter`, or move it to the component that has that type.
}
