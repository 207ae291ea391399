package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.support.Page;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the example of json.md. */
class JsonPageTest {

    // tag::bill[]
    @KafkaEvent(byName = true)
    record Bill(LocalDate due, BigDecimal total) {}
    // end::bill[]

    @Test
    void theExampleHasTheOutputShown() {
        // tag::convert[]
        WirecordJson<Bill> json = WirecordJson.of(Bill.class);
        Bill bill = new Bill(LocalDate.of(1970, 1, 31), new BigDecimal("19.99"));

        String wire = json.toJson(bill, 1);
        String readable = json.withReadableValues().toJson(bill, 1);
        // end::convert[]

        Page page = Page.read("reference/json.md");
        page.assertShowsExamplesOf(JsonPageTest.class);
        assertEquals(page.blocks("json").get(0).lines().toList(), List.of(wire, readable));
        assertEquals(bill, json.fromJson(wire, 1));
        assertEquals(bill, json.fromJson(readable, 1));
    }
}
