package org.example.library;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.type.TaggedFields;
import java.util.Arrays;
import java.util.List;

/** An event with the tags 0 and 2, which is created with both a constructor and setters. */
@KafkaEvent
public class Returned extends BaseEvent {
    private final String title;
    private final Condition condition;
    private boolean late;
    TaggedFields unknown = TaggedFields.EMPTY;

    public enum Condition {
        GOOD,
        WORN
    }

    public Returned(String title, Condition condition) {
        this.title = title;
        this.condition = condition;
    }

    public String getTitle() {
        return title;
    }

    public Condition getCondition() {
        return condition;
    }

    public boolean isLate() {
        return late;
    }

    public void setLate(boolean late) {
        this.late = late;
    }

    @Override
    List<Object> ownValues() {
        return Arrays.asList(title, condition, late, unknown);
    }
}
