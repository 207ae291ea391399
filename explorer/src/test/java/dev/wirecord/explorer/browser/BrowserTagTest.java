package dev.wirecord.explorer.browser;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class BrowserTagTest {

    @Test
    void aTestWithoutTheTagGetsNoBrowser() {
        String message = assertThrows(AssertionError.class, Browser::shared).getMessage();

        assertTrue(message.contains("@Tag(\"slow\")"), message);
    }
}
