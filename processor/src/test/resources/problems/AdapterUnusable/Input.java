package org.example;

import dev.wirecord.annotation.*;
import java.time.Instant;

class Input {

    static class Seconds {
        long toWire(Instant time) { return time.getEpochSecond(); }
        Instant fromWire(long seconds) { return Instant.ofEpochSecond(seconds); }
    }

    static class Misnamed {
        static long encode(Instant time) { return time.getEpochSecond(); }
    }

    @KafkaEvent(byName = false, adapters = Seconds.class)
    //                                            ^ [AdapterUnusable] Adapter Input.Seconds has a toWire(Instant) that is not static, so the codec cannot use it. Declare a static toWire and fromWire in it or, if fields were released without it, remove it from `adapters`.
    record Order(Instant placed) {}

    @KafkaEvent(byName = false, adapters = Misnamed.class)
    //                                             ^ [AdapterUnusable] Adapter Input.Misnamed has no toWire with one parameter, so the codec cannot use it. Declare a static toWire and fromWire in it or, if fields were released without it, remove it from `adapters`.
    record Payment(Instant paid) {}
}
