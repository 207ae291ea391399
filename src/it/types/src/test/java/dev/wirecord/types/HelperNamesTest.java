package dev.wirecord.types;

import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.encode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.KafkaValue;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The private methods of builders and codecs never clash with a method that is named after a component. */
@SuppressWarnings("wirecord")
class HelperNamesTest {

    static final class Address {
        int zip;

        void setZip(int zip) {
            this.zip = zip;
        }
    }

    @KafkaEvent(byName = false)
    record Moved(
            @KafkaField(nullable = "none") Address oldAddress,
            int newAddress,
            int newAddressInstance,
            int restoreAddress,
            int defaultAddress) {}

    @Test
    void aComponentMayBeNamedLikeAHelperOfTheBuilder() {
        Moved moved = new HelperNamesTest_MovedBuilder()
                .newAddress(1)
                .newAddressInstance(2)
                .restoreAddress(3)
                .defaultAddress(4)
                .build();

        assertEquals("0000000000" + "00000001" + "00000002" + "00000003" + "00000004" + "00", encode(moved, 1));
    }

    @Test
    void noHelperOfTheBuilderOverloadsASetter() {
        List<String> components = Stream.of(Moved.class.getRecordComponents())
                .map(component -> component.getName())
                .toList();

        assertEquals(
                List.of(),
                Stream.of(HelperNamesTest_MovedBuilder.class.getDeclaredMethods())
                        .filter(method -> Modifier.isPrivate(method.getModifiers()))
                        .map(Method::getName)
                        .filter(components::contains)
                        .toList());
    }

    @KafkaEvent(byName = false)
    record Relocated(
            @KafkaField(nullable = "none") Street oldStreet,
            @KafkaField(nullable = "none") Street newStreet) {}

    static final class Street {
        String text;
    }

    @Test
    void aSetterDoesNotCaptureTheCallOfAFactory() {
        Street street = new Street();

        assertSame(
                street,
                new HelperNamesTest_RelocatedBuilder().newStreet(street).build().newStreet());
    }

    /** The codec has the method {@code isDefaultField} for a struct with this name. */
    static final class Field {
        boolean isDefault;
    }

    @KafkaEvent(byName = false)
    record Form(@KafkaField(tag = 0, nullable = "none") Field field) {}

    @Test
    void aFieldMayBeNamedLikeAHelperOfTheCodec() {
        Form form = decode(Form.class, 1, "01 00 02 01 00");

        assertTrue(form.field().isDefault);
        assertEquals("0100020100", encode(form, 1));
    }

    @KafkaEvent(byName = false)
    static final class Links {
        byte url;

        @KafkaField(name = "Other")
        byte Url;
    }

    @Test
    void fieldsMayDifferOnlyInCase() {
        Links links = new Links();
        links.Url = 1;
        links.url = 2;

        assertEquals("010200", encode(links, 1));
    }

    /** The codec creates both this and {@link Postcode} with a method that takes one string. */
    @KafkaValue
    record Code(String text) {
        Code(int number) {
            this("#" + number);
        }
    }

    @KafkaStruct(name = "Code")
    static final class Postcode {
        String text;
    }

    @KafkaEvent(byName = false)
    record Parcel(Code code, Postcode postcode) {}

    @Test
    void aWrapperMayBeNamedLikeAClass() {
        Parcel parcel = decode(Parcel.class, 1, "0261 01 0262 00 00");

        assertEquals("a", parcel.code().text());
        assertEquals("b", parcel.postcode().text);
    }
}
