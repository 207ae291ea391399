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

    // tag::quote[]
    @KafkaEvent(byName = true)
    record Quote(LocalDate due, BigDecimal total) {}
    // end::quote[]

    @Test
    void theExampleHasTheOutputShown() {
        // tag::convert[]
        WirecordJson<Quote> json = WirecordJson.of(Quote.class);
        Quote quote = new Quote(LocalDate.of(1970, 1, 31), new BigDecimal("19.99"));

        String wire = json.toJson(quote);
        String readable = json.withReadableValues().toJson(quote);
        // end::convert[]

        Page page = Page.read("reference/json.md");
        page.assertShowsExamplesOf(JsonPageTest.class);
        assertEquals(page.blocks("json").get(0).lines().toList(), List.of(wire, readable));
        assertEquals(quote, json.fromJson(wire, 1));
        assertEquals(quote, json.fromJson(readable, 1));
    }
}
