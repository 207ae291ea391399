package org.example;

import dev.wirecord.annotation.*;

class Input {

    enum Status { @KafkaName("PAID") SETTLED, PAID }
                          // ^ [EnumName] SETTLED cannot be stored as "PAID", because PAID has that name. Write another name in @KafkaName.

    enum Size { @KafkaName("x-large") XL }
                        // ^ [EnumName] XL cannot be stored as "x-large", because that is not a Java identifier. Write another name in @KafkaName.
}
