package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lock remembers the removed fields of an event by name, and each name in it must be unique. */
@Tag("slow")
class RemovedFieldNamesTest extends CopyFixture {

    @Test
    void aFieldThatKeepsItsTagCanTakeTheNameOfARemovedOne() throws IOException {
        Path lock = folder.resolve("producer.lock");
        produce("record Event(String note, Integer count) {}");
        produce("record Event(Integer count) {}");
        String tag = Page.matches("Count .*tag (\\d+)", Files.readString(lock)).get(0);
        String renamed = "record Event() { @KafkaRetired record R(@KafkaField(tag = " + tag + ") Integer note) {} }";
        produce(renamed);
        String written = Files.readString(lock);

        // This build fails if the lock has one name twice.
        produce(renamed);

        assertEquals(written, Files.readString(lock));
    }
}
