package org.example;

import dev.wirecord.annotation.*;

class Input {

    @interface JsonIgnore {}

    @KafkaEvent
    static class Order {
        long cents;
        transient String cache;

        String getCoupon() {
            // ^ [ClassPropertyLost] getCoupon() and setCoupon(..) of Order have no field of that name, so their value would be lost. Give it the field coupon or, if the value is derived from other fields, write `@JsonIgnore` on the getter or rename the setter.
            return "";
        }

        void setCoupon(String coupon) {}

        @JsonIgnore
        double getTotal() {
            return cents / 100.0;
        }

        void setTotal(double total) {}

        boolean isFree() {
            return cents == 0;
        }

        String getCache() {
            return cache;
        }

        void setCache(String cache) {}
    }
}
