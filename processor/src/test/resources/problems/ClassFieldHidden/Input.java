package org.example;

import dev.wirecord.annotation.*;

class Input {

    static class Base {
        String id;
    }

    @KafkaEvent
    static class Order extends Base {
        long id;
          // ^ [ClassFieldHidden] id is declared in both Order and Base. Remove or rename one of the two.
    }
}
