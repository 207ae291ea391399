package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(@KafkaField(tag = 87) String id) {}
                                // ^ [TypeIdTag] id has tag 87, which the event's type id uses. If stored values have this field, write `typeId = false` in @KafkaEvent. Otherwise give it another tag.
}
