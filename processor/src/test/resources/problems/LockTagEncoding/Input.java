package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;

class Input {

    @KafkaEvent(byName = true)
    record Order(@KafkaField(tag = 0) Address address) {}

    @KafkaEvent(byName = false)
    record Invoice(Address address) {}

    record Address(
            @KafkaField(tag = 0)
            String bell,
                // ^ [LockTagEncoding] bell is new in Address, which is shared by Invoice and Order, and they encode it differently. Released programs keep it in the encoding in which they read it, so one that copies Address between these messages can fail, or write an unreadable or wrong value. Upgrade such programs before you set it. To confirm that, or if no program makes such a copy, write `@SuppressWarnings("wirecord")` on bell, and remove it once wire.lock has the edit.
            TaggedFields unknown) {}
}
