package dev.wirecord.type;

import static dev.wirecord.Hex.hexBuffer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Text is validated only if its lenient decoding contains the replacement character U+FFFD. */
class LongTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"ff", "ff 61", "61 ff 61", "61 ff", "efbfbd ff"})
    void rejectsAMalformedByteAtAnyPosition(String bytes) {
        assertThrows(IllegalArgumentException.class, () -> LongText.fromWire(hexBuffer(bytes)));
    }

    @Test
    void acceptsAnEncodedReplacementCharacter() {
        assertEquals("\ufffda", LongText.fromWire(hexBuffer("efbfbd 61")));
    }
}
