package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Order(
            String phone) {}
            //     ^ [LockFieldName] phone has the place of email, so it would read the values of email, and released programs would read it as email. If it means something else, restore email, and add phone as a new field. If it is only renamed, write `@KafkaField(name = "Email") String phone`. To rename it in schemas, JSON and Connect too, change the line of Email in the block of org.example.Input.Order in wire.lock to `Phone string 1+ nullable 1+ renewed 1 default null`.
}
