package org.example;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.processor.problem.LibraryCustomer;

class Input {

    @KafkaEvent(byName = false)
    record Order(LibraryCustomer customer) {}
 // ^ [MissingType] Order gets no codec, because com.google.common.base.Ticker is not on the class path, but is needed by Order.customer -> LibraryCustomer. Add its jar as a direct dependency. The likely cause is that another module has it with a scope that hides it, such as Gradle's `implementation` or Maven's `provided`.
}
