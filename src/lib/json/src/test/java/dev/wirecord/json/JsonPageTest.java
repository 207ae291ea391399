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

    // tag::invoice[]
    @KafkaEvent(byName = true)
    record Invoice(LocalDate due, BigDecimal total) {}
    // end::invoice[]

    @Test
    void theExampleHasTheOutputShown() {
        // tag::convert[]
        WirecordJson<Invoice> json = WirecordJson.of(Invoice.class);
        Invoice invoice = new Invoice(LocalDate.of(1970, 1, 31), new BigDecimal("19.99"));

        String wire = json.toJson(invoice, 1);
        String readable = json.withReadableValues().toJson(invoice, 1);
        // end::convert[]

        Page page = Page.read("reference/json.md");
        page.assertShowsExamplesOf(JsonPageTest.class);
        assertEquals(page.blocks("json").get(0).lines().toList(), List.of(wire, readable));
        assertEquals(invoice, json.fromJson(wire, 1));
        assertEquals(invoice, json.fromJson(readable, 1));
    }
}
