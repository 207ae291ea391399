package org.example.common;

import dev.wirecord.annotation.KafkaEvent;
import lombok.Getter;
import lombok.Setter;
import lombok.ToString;
import lombok.experimental.Accessors;

@KafkaEvent(byName = false)
@Getter
@Setter
@Accessors(chain = true)
@ToString(callSuper = true)
public class CustomerMoved extends BaseEvent {
    private boolean isPermanent;
    private Address address;
}
