package dev.wirecord.jmh.value;

import dev.wirecord.jmh.value.OrderPlaced.Address;
import dev.wirecord.jmh.value.OrderPlaced.Currency;
import dev.wirecord.jmh.value.OrderPlaced.Item;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Generates random business events. Every instance generates the same sequence. */
public final class Events {

    private final Random random = new Random(1);

    public OrderPlaced orderPlaced() {
        List<Item> items = list(1, 5, this::item);
        return new OrderPlaced(
                eventId(),
                orderId(),
                time().atOffset(ZoneOffset.ofHours(random.nextInt(3))),
                anyOf(OrderPlaced.Status.values()),
                anyOf(Currency.values()),
                items.stream().map(Item::price).reduce(BigDecimal.ZERO, BigDecimal::add),
                inPercent(80, random.nextLong(10_000_000)),
                inPercent(50, random.nextInt(5_000)),
                address(),
                items,
                labels(),
                inPercent(25, "Please leave the parcel at number " + random.nextInt(99)),
                inPercent(50, random.nextInt(100) / 100.0),
                inPercent(25, "SAVE" + random.nextInt(30)));
    }

    private Item item() {
        return new Item(
                "SKU-" + random.nextInt(1_000_000),
                text("Wireless", "Organic", "Stainless steel", "Large", "Recycled") + " "
                        + text("keyboard", "green tea, 250 g", "water bottle", "notebook with dotted pages", "lamp"),
                random.nextInt(1, 5),
                amount(50_000),
                anyOf(OrderPlaced.Tax.values()));
    }

    InvoiceIssued invoiceIssued() {
        return invoiceOf(list(1, 7, this::charge));
    }

    /** Returns an invoice with exactly that many charges. */
    public InvoiceIssued invoiceWith(int charges) {
        return invoiceOf(list(charges, charges, this::charge));
    }

    private InvoiceIssued invoiceOf(List<InvoiceIssued.Charge> charges) {
        return new InvoiceIssued(
                eventId(),
                inPercent(80, eventId()),
                "INV-2026-" + random.nextInt(1_000_000),
                time(),
                LocalDate.ofEpochDay(random.nextInt(20_700, 20_760)),
                inPercent(40, time()),
                anyOf(InvoiceIssued.State.values()),
                party(5),
                party(100_000),
                charges,
                charges.stream().map(InvoiceIssued.Charge::amount).reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    private InvoiceIssued.Party party(int population) {
        int number = random.nextInt(population);
        return new InvoiceIssued.Party(knownId(number), "Company " + number, inPercent(70, 4_000_000L + number));
    }

    private InvoiceIssued.Charge charge() {
        BigDecimal rate = amount(50_000);
        int quantity = random.nextInt(1, 10);
        return new InvoiceIssued.Charge(
                knownId(random.nextInt(500)),
                inPercent(60, time()),
                rate,
                quantity,
                rate.multiply(BigDecimal.valueOf(quantity)),
                list(
                        1,
                        2,
                        () -> new InvoiceIssued.Levy(
                                anyOf(InvoiceIssued.Duty.values()),
                                BigDecimal.valueOf(500L * random.nextInt(1, 6), 2),
                                amount(10_000))));
    }

    /** Returns the id of a company or a product, which recurs in a topic. */
    private static UUID knownId(int number) {
        SplittableRandom bits = new SplittableRandom(number);
        return new UUID(bits.nextLong(), bits.nextLong());
    }

    /** Returns a value for a component of a wide record, or in 35 of 60 cases null. */
    public <T> @Nullable T sparse(T value) {
        return random.nextInt(60) < 35 ? null : value;
    }

    /** Returns a number below the bound. */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    public UUID eventId() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    public String orderId() {
        return "ORD-2026-" + random.nextInt(100_000_000);
    }

    public Instant time() {
        return Instant.ofEpochSecond(1_790_000_000L + random.nextInt(600), 1_000L * random.nextInt(1_000_000));
    }

    public BigDecimal amount(int maxCents) {
        return BigDecimal.valueOf(random.nextInt(1, maxCents), 2);
    }

    private Address address() {
        return new Address(
                random.nextInt(200) + " " + text("Station Road", "High Street", "Avenue de la Gare", "Mill Lane"),
                city(),
                Integer.toString(random.nextInt(10_000, 100_000)));
    }

    private String city() {
        return text("London", "Lyon", "Hamburg", "Z\u00fcrich", "Chicago", "Toronto", "Rotterdam", "Madrid");
    }

    private Map<String, String> labels() {
        Map<String, String> labels = new HashMap<>();
        for (int remaining = random.nextInt(4); remaining > 0; remaining--) {
            labels.put(
                    text("channel", "campaign", "device", "warehouse"),
                    text("web", "spring-sale", "android", "north-2"));
        }
        return labels;
    }

    // A new instance, as from a request or a database, so that no library profits from identity.
    private String text(String... choices) {
        return new String(anyOf(choices).toCharArray());
    }

    private <T> T anyOf(T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    private <T> @Nullable T inPercent(int percent, T value) {
        return random.nextInt(100) < percent ? value : null;
    }

    private <T> List<T> list(int minSize, int maxSize, Supplier<T> element) {
        List<T> list = new ArrayList<>();
        for (int remaining = random.nextInt(minSize, maxSize + 1); remaining > 0; remaining--) {
            list.add(element.get());
        }
        return list;
    }
}
