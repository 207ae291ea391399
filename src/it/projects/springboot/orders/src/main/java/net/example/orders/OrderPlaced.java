package net.example.orders;

import dev.wirecord.annotation.KafkaEvent;
import java.util.ArrayList;
import java.util.List;
import lombok.Data;
import lombok.EqualsAndHashCode;

@KafkaEvent(byName = true)
@Data
@EqualsAndHashCode(callSuper = true)
public class OrderPlaced extends BaseEvent {
    private List<String> notes = new ArrayList<>();
    private Address address;
    private boolean sendMail = true;
}
