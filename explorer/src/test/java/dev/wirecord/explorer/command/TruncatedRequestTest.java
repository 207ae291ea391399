package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explorer.browser.ProduceFrames;
import dev.wirecord.record.Compression;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The command shows the complete records of a request that ends in its third record. */
class TruncatedRequestTest {

    private static final byte[] WHOLE = ProduceFrames.of(Compression.NONE, 1, 3, i -> "record " + i);
    private static final byte[] TRUNCATED = Arrays.copyOf(WHOLE, WHOLE.length - 6);

    private static List<String> records(String output) {
        return Pattern.compile("\"record \\d\"")
                .matcher(output)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void inItsTree() {
        Run run = Run.withInput(TRUNCATED, "explain").expect(1);

        assertEquals(List.of("\"record 0\"", "\"record 1\""), records(run.out()), run.out());
        assertTrue(run.out().contains("= 2 of 3 records"), run.out());
    }

    @Test
    void inAListing() {
        TestCapture capture = new TestCapture();
        capture.connect("me", 2).send(1, true, TestCapture.DATA, TRUNCATED).send(2, true, TestCapture.FIN);

        String listing = capture.explain("--trees").out();

        assertEquals(List.of("\"record 0\"", "\"record 1\""), records(listing), listing);
    }
}
