package dev.wirecord.upgrade;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.BrokerAddresses;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BrokerAddressesTest {

    private static final String FILE = Sources.RUNTIME + "conversation/BrokerAddresses.java";
    private static final Pattern ADDRESS = Pattern.compile("Host|Address|Endpoint|Bootstrap");

    @Test
    void everyAddressIsReplacedOrReviewed() {
        Set<String> kept = new TreeSet<>();
        Catalog catalog = Catalog.INSTANCE;
        Set<String> visible = new HashSet<>();
        BrokerAddresses addresses = new BrokerAddresses(catalog.registry(), broker -> broker.at("proxy", 1));
        for (MessageCodec<?> request : catalog.requests()) {
            for (int version : Catalog.each(request.versions())) {
                MarkedExchange marked = new MarkedExchange(catalog.registry(), request.apiKey(), version, "");
                Exchange exchange = marked.exchange();
                visible.addAll(marked.fieldsIn(
                        exchange.frame(),
                        addresses.replace(exchange, exchange.answer().orElseThrow())));
            }
        }
        addressFields(catalog).map(CatalogField::key).filter(visible::contains).forEach(kept::add);

        ReviewedList.named("not-broker-addresses")
                .assertEqualTo(kept, FILE, "replace these fields if clients connect to them as brokers");
    }

    @Test
    void everyListedApiHasAnAddress() {
        Set<Integer> withAddress = addressFields(Catalog.INSTANCE)
                .filter(field -> field.message().type() == MessageType.RESPONSE)
                .map(field -> field.message().apiKey())
                .collect(Collectors.toSet());

        ManualWork.assertNone(
                FILE,
                "remove these API keys, whose responses have no address",
                IntStream.rangeClosed(0, Short.MAX_VALUE)
                        .filter(apiKey -> BrokerAddresses.areIn(apiKey) && !withAddress.contains(apiKey))
                        .mapToObj(Integer::toString)
                        .toList());
    }

    private static Stream<CatalogField> addressFields(Catalog catalog) {
        return catalog.apiFields().stream()
                .filter(field -> field.holds(ScalarType.STRING, ScalarType.BYTES)
                        && ADDRESS.matcher(field.name()).find());
    }
}
