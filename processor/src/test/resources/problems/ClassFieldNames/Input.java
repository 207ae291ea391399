package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    static class Order {
        private String _id;
                    // ^ [ClassFieldNames] The accessors of Order do not match the names of 2 of its fields, so the codec cannot use them. Rename each field after its getter, such as _id to id.
        private boolean mPaid;

        public String getId() {
            return _id;
        }

        public void setId(String id) {
            _id = id;
        }

        public boolean isPaid() {
            return mPaid;
        }
    }
}
