package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Order(int id) {}
 // ^ [EventWithoutLock] The events of this module have no wire lock, so an edit could swap or lose stored values without a compile error. In Maven, add `<arg>-Awirecord.lock=${project.basedir}/wire.lock</arg>` to the `<compilerArgs>` of maven-compiler-plugin. In Gradle, add `options.compilerArgs.add("-Awirecord.lock=" + file("wire.lock"))` to the task compileJava. Build before you edit an event, and commit the file. If you keep no values, pass `-Awirecord.lock=none` instead.

    @KafkaEvent(byName = false)
    record Refund(int id) {}
}
