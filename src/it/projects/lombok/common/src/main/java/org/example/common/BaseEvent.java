package org.example.common;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.type.TaggedFields;
import lombok.Data;
import lombok.NoArgsConstructor;
import lombok.experimental.SuperBuilder;

@Data
@NoArgsConstructor
@SuperBuilder
public abstract class BaseEvent {
    private String id;

    @KafkaField(tag = 1)
    private String tenant;

    @JsonIgnore
    private TaggedFields unknown;
}
