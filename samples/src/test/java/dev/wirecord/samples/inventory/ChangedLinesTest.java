package dev.wirecord.samples.inventory;

import static dev.wirecord.samples.inventory.ReserveStockRequestBuilder.change;
import static dev.wirecord.type.Changes.each;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.samples.inventory.ReserveStockRequest.Line;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The manual's example of a change inside a message. */
class ChangedLinesTest {

    private static ReserveStockRequest limited(ReserveStockRequest request) {
        // tag::readme[]
        ReserveStockRequest limited = ReserveStockRequestBuilder.from(request)
                .lines(each(
                        request.lines(),
                        line -> line.quantity() > 100
                                ? change(line).quantity(100).build()
                                : line))
                .build();
        // end::readme[]
        return limited;
    }

    @Test
    void onlyLargeQuantitiesChange() {
        ReserveStockRequest request = new ReserveStockRequestBuilder()
                .orderId(new UUID(0, 42))
                .warehouse("north")
                .lines(List.of(new Line("bolt-m8", 12, null), new Line("nut-m8", 500, List.of(5L))))
                .build();
        ReserveStockRequest expected = new ReserveStockRequestBuilder()
                .orderId(new UUID(0, 42))
                .warehouse("north")
                .lines(List.of(new Line("bolt-m8", 12, null), new Line("nut-m8", 100, List.of(5L))))
                .build();
        assertEquals(expected, limited(request));
    }
}
