package dev.wirecord.type;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangesTest {

    private static final List<String> WORDS = List.of("to", "be", "or", "not");

    @Test
    @SuppressWarnings("JdkObsolete") // covers a list without random access
    void eachElementGivesWayToItsResult() {
        assertEquals(List.of("TO", "BE", "OR", "NOT"), Changes.each(WORDS, String::toUpperCase));
        assertEquals(List.of("TO", "BE"), Changes.each(new LinkedList<>(List.of("to", "be")), String::toUpperCase));
    }

    @Test
    void nullRemovesAnElement() {
        assertEquals(List.of("to", "be", "or"), Changes.each(WORDS, word -> word.length() > 2 ? null : word));
        assertEquals(List.of(), Changes.each(WORDS, word -> null));
        assertEquals(List.of("to"), Changes.each(Arrays.asList("to", null), word -> word));
    }

    @Test
    void whatIsNotChangedStaysTheSameObject() {
        String kept = new String("be");
        List<String> changed = Changes.each(List.of("to", kept), word -> word.equals("to") ? "2" : word);
        assertSame(kept, changed.get(1));
        assertSame(WORDS, Changes.each(WORDS, word -> word));
    }

    @Test
    void theGivenListStaysAsItIsAndTheResultCannotChange() {
        List<String> given = new ArrayList<>(WORDS);
        List<String> changed = Changes.each(given, String::toUpperCase);
        assertEquals(WORDS, given);
        assertThrows(UnsupportedOperationException.class, () -> changed.set(0, "or"));
    }

    @Test
    void nullHasNothingToChange() {
        assertNull(Changes.<String>each(null, String::toUpperCase));
        assertNull(Changes.<String>unlessNull(null, String::toUpperCase));
        assertEquals("TO", Changes.unlessNull("to", String::toUpperCase));
        assertNull(Changes.unlessNull("to", word -> null));
    }
}
