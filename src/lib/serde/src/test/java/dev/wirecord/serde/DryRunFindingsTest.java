package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonProcessingException;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.type.TaggedFields;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a dry run finds with Jackson 2 and 3. Every value that must not be logged contains {@link #SECRET}. */
@SuppressWarnings({"wirecord", "JavaUtilDate", "EffectivelyPrivate", "UnusedMethod"})
class DryRunFindingsTest {

    private static final String SECRET = "hunter";
    private static final String CHANGED = " is lost or changed after decoding";
    private static final String OMITTED = " would be stored, although JSON omits or masks it";

    enum Jackson implements Serializer<Object> {
        VERSION_2,
        VERSION_3;

        private static final com.fasterxml.jackson.databind.ObjectMapper MAPPER_2 =
                new com.fasterxml.jackson.databind.ObjectMapper();
        private static final tools.jackson.databind.ObjectMapper MAPPER_3 = new tools.jackson.databind.ObjectMapper();

        @Override
        public byte[] serialize(String topic, Object value) {
            try {
                return this == VERSION_2 ? MAPPER_2.writeValueAsBytes(value) : MAPPER_3.writeValueAsBytes(value);
            } catch (JsonProcessingException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private final CapturedLog log = new CapturedLog(DryRunSerializer.class);

    @AfterEach
    void noValueIsLogged() {
        log.close();
        assertFalse(log.lines().toString().contains(SECRET), log.lines().toString());
    }

    enum Status {
        NEW,
        PAID
    }

    record Tag(String name, Set<Integer> sizes) {}

    public static class Address {
        public String city = "Rome";
    }

    @KafkaEvent(byName = false)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
    public static class Faithful {
        @JsonProperty("ref")
        public String id = "\"17\\";

        public String empty = "";
        public String missing;
        public List<String> none = List.of();
        public Set<String> labels = new LinkedHashSet<>(List.of("b", "a"));
        public Set<Tag> tags =
                new LinkedHashSet<>(List.of(new Tag("b", new LinkedHashSet<>(List.of(2, 1))), new Tag("a", Set.of())));
        public Map<String, Integer> counts = new LinkedHashMap<>();
        public Status status = Status.PAID;
        public BigDecimal total = new BigDecimal("1.50");
        public UUID key = new UUID(1, 2);
        public Integer zero = 0;
        public float ratio = 0.1f;
        public boolean flag;
        public byte[] data = {1};
        public TaggedFields unknown;

        @JsonFormat(shape = JsonFormat.Shape.STRING, pattern = "yyyy-MM-dd")
        public Date day = new Date(1_000);

        @JsonUnwrapped
        public Address address = new Address();

        public UUID getNonce() {
            return UUID.randomUUID();
        }
    }

    @ParameterizedTest
    @EnumSource
    void findsNothingInAValueThatIsRestored(Jackson jackson) {
        Faithful value = new Faithful();
        value.counts.put("b", 1);
        value.counts.put("a", 2);
        DryRunSerializer<Faithful> dryRun = DryRunSerializer.of(Faithful.class, jackson);

        dryRun.serialize("orders", value);

        assertEquals(List.of(), dryRun.findings());
        assertEquals(1, dryRun.checkedValues());
    }

    static class Line {
        public String sku = "tea";
        private transient String coupon;

        public String getCoupon() {
            return coupon;
        }

        public void setCoupon(String coupon) {
            this.coupon = coupon;
        }
    }

    @KafkaEvent(byName = false)
    static class Lossy {
        public Map<String, Line> byCustomer;
        public List<String> ranking = List.of("b", "a");
        private String key;

        private Lossy() {}

        Lossy(String key) {
            this.key = "order-" + key;
        }

        public String getKey() {
            return key;
        }

        public void setRanking(List<String> ranking) {
            this.ranking = ranking.stream().sorted().toList();
        }
    }

    @ParameterizedTest
    @EnumSource
    void findsLostAndChangedValues(Jackson jackson) {
        Line line = new Line();
        line.setCoupon(SECRET);
        Lossy value = new Lossy(SECRET);
        value.byCustomer = Map.of(SECRET, line);

        assertEquals(
                List.of("Line.coupon" + CHANGED, "Lossy.key" + CHANGED, "Lossy.ranking" + CHANGED),
                findings(jackson, Lossy.class, value, value));
    }

    interface Login {
        @JsonIgnore
        String getPin();
    }

    record User(String name, @KafkaField String password) {}

    @JsonIncludeProperties("id")
    static class Device {
        public String id = "d";

        @KafkaField
        public Address address = new Address();

        @KafkaField
        public int serial;
    }

    @KafkaEvent(byName = false)
    static class Account implements Login {
        public User contact = new User("ann", "public");

        @JsonIgnoreProperties("password")
        public List<User> users = List.of(new User("ann", null), new User("bob", SECRET));

        public Device device = new Device();

        @KafkaField
        String token = SECRET;

        @KafkaField
        String card = SECRET + "1234";

        @KafkaField
        String pin = SECRET;

        @Override
        public String getPin() {
            return pin;
        }

        @JsonProperty("card")
        public String lastDigits() {
            return card.substring(card.length() - 4);
        }
    }

    @ParameterizedTest
    @EnumSource
    void findsFieldsThatJsonOmits(Jackson jackson) {
        assertEquals(
                Stream.of(
                                "Account.card",
                                "Account.pin",
                                "Account.token",
                                "Device.address",
                                "Device.serial",
                                "User.password")
                        .map(field -> field + OMITTED)
                        .toList(),
                findings(jackson, Account.class, new Account()));
    }

    @KafkaEvent(byName = false)
    sealed interface Shipment {
        @KafkaCode(0)
        record Sent(String note, List<String> parcels, Map<String, String> labels, Address address)
                implements Shipment {}
    }

    /** Like Hibernate's proxies, it is a subclass whose own fields are empty. */
    public static class AddressProxy extends Address {
        public String getCity() {
            return SECRET;
        }
    }

    @ParameterizedTest
    @EnumSource
    void findsValuesThatCannotBeWritten(Jackson jackson) {
        List<String> findings = findings(
                jackson,
                Shipment.class,
                new Shipment.Sent(null, null, null, new AddressProxy()),
                new Shipment.Sent(null, null, Map.of(SECRET, SECRET.repeat(6_000)), null),
                new Shipment.Sent(SECRET.repeat(6_000), null, null, null),
                new Shipment.Sent(null, Arrays.asList(SECRET, null), null, null),
                new Shipment.Sent(null, Arrays.asList(null, SECRET), null, null));

        assertEquals(
                Stream.of("address", "labels", "note", "parcels")
                        .map(field -> "Sent." + field + " cannot be written: InvalidValueException")
                        .toList(),
                findings.stream()
                        .map(finding -> finding.replaceFirst("\\. Look for.*", ""))
                        .toList());
    }

    @KafkaEvent(byName = false)
    static class Strict {
        public String code = SECRET;

        public void setCode(String code) {
            if (code.equals(SECRET)) {
                throw new IllegalArgumentException(code);
            }
            throw new AssertionError(code);
        }
    }

    @ParameterizedTest
    @EnumSource
    void findsValuesThatCannotBeRead(Jackson jackson) {
        Strict other = new Strict();
        other.code = SECRET + 2;

        assertEquals(
                List.of(
                        "Strict cannot be read back: IllegalArgumentException in " + Strict.class.getName()
                                + ".setCode",
                        "Strict could not be checked: java.lang.AssertionError"),
                findings(jackson, Strict.class, new Strict(), other));
    }

    /** Returns the sorted findings, after checking that each is logged once and that the sent bytes are Jackson's. */
    private <T> List<String> findings(Jackson jackson, Class<T> type, Object... values) {
        DryRunSerializer<T> dryRun = DryRunSerializer.of(type, jackson);
        for (Object value : values) {
            assertArrayEquals(jackson.serialize("orders", value), dryRun.serialize("orders", type.cast(value)));
        }
        assertEquals(
                dryRun.findings().stream()
                        .map(finding -> "WARNING Dry run: " + finding)
                        .toList(),
                log.lines().stream().filter(line -> line.startsWith("WARNING")).toList());
        return dryRun.findings().stream().sorted(Comparator.naturalOrder()).toList();
    }
}
