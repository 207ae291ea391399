package org.example.orders;

import dev.wirecord.annotation.KafkaEvent;
import java.util.ArrayList;
import java.util.List;
import lombok.Data;
import lombok.EqualsAndHashCode;
import lombok.ToString;
import org.example.common.Address;
import org.example.common.BaseEvent;

@KafkaEvent(byName = false)
@Data
@EqualsAndHashCode(callSuper = true)
@ToString(callSuper = true)
public class OrderPlaced extends BaseEvent {
    private List<String> notes = new ArrayList<>();
    private Address address;
}
