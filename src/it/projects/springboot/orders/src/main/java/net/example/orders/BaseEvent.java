package net.example.orders;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.wirecord.type.TaggedFields;
import lombok.Data;

@Data
public abstract class BaseEvent {
    @JsonProperty("order_id")
    private String id;

    private long total;
    private TaggedFields unknown = TaggedFields.EMPTY;
}
