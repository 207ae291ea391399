package dev.wirecord.explorer.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class KipTest {

    @Test
    void proposalsInATextHaveAddresses() {
        List<Kip> pieces = Kip.pieces("Version 12 adds epochs (KIP-595, KIP-74).");

        assertEquals(
                List.of("Version 12 adds epochs (", "KIP-595", ", ", "KIP-74", ")."),
                pieces.stream().map(Kip::text).toList());
        assertEquals(
                List.of(false, true, false, true, false),
                pieces.stream()
                        .map(piece -> piece.address().endsWith(piece.text())
                                && !piece.address().isEmpty())
                        .toList());
    }
}
