package org.example;

import dev.wirecord.annotation.*;
import java.util.List;
import java.util.Set;

class Input {

    static class Label {
        String text;
    }

    record Shelf(Label label) {}

    @KafkaEvent(byName = false)
    record Product(
            Set<Label> labels,
                    // ^ [ClassWithoutEquals] Label is in the elements of the set labels, but has no equals, so decoded elements could not be found. Declare equals and hashCode in Label, or use a List.
            Set<Shelf> shelves,
                    // ^ [ClassWithoutEquals] Label is in the elements of the set shelves, but has no equals, so decoded elements could not be found. Declare equals and hashCode in Label, or use a List.
            List<Label> history) {}
}
