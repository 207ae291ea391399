package org.example;

import dev.wirecord.annotation.*;

class Input {

    static class Base {
        String id;
    }

    @KafkaEvent(byName = false)
    static class Order extends Base {
        long id;
          // ^ [ClassFieldHidden] id is declared in both Order and Base. Remove or rename one of the two.
    }

    private static class Entity {
        String key;
    }

    // The codec cannot cast to the private class, so it has no way to name the inherited field.
    @KafkaEvent(byName = false)
    static class Invoice extends Entity {
        static String key;
                   // ^ [ClassFieldHidden] key is declared in both Invoice and Entity. Remove or rename one of the two.
    }
}
