package dev.wirecord.explorer.site;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.browser.ProduceFrames;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.MessageChoice;
import dev.wirecord.explorer.site.MessageView.TreeRow;
import dev.wirecord.explorer.site.paging.InputPages;
import dev.wirecord.explorer.site.paging.Pager;
import dev.wirecord.explorer.site.paging.Scope;
import dev.wirecord.record.Compression;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The numbered pages of an input together show all of it. */
@Tag("slow")
class InputPagesTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();

    private static InputPages pagesOf(byte[] bytes) {
        return new InputPages(REGISTRY, GivenBytes.raw(bytes), MessageChoice.AUTOMATIC);
    }

    private static List<MessageView> allViews(byte[] bytes) {
        InputPages pages = pagesOf(bytes);
        List<MessageView> views = new ArrayList<>();
        for (int number = 1; number < 100; number++) {
            InputPages.Page page = pages.page(number);
            assertEquals(number, page.pager().page());
            views.addAll(page.views());
            if (page.pager().last() == number) {
                assertTrue(number > 1, "the input needs several pages");
                return views;
            }
        }
        throw new AssertionError("no last page");
    }

    /** Returns the quoted text of each record value. */
    private static Stream<String> values(List<MessageView> views) {
        return views.stream()
                .flatMap(view -> view.tree().stream())
                .filter(row -> row.name().equals("value"))
                .map(TreeRow::value)
                .map(value -> value.substring(value.indexOf('"') + 1, value.lastIndexOf('"')));
    }

    private static byte[] bytesInGrids(List<MessageView> views, int size) {
        byte[] shown = new byte[size];
        Arrays.fill(shown, (byte) '?');
        for (MessageView view : views) {
            for (MessageView.GridRow row : view.rows()) {
                for (int i = 0; i < row.cells().size(); i++) {
                    shown[row.offset() + i] = (byte) row.cells().get(i).value();
                }
            }
        }
        return shown;
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void everyRecordAndEveryByteIsOnAPage(Compression compression) {
        byte[] frame = ProduceFrames.of(compression, 25, 60, String::valueOf);

        List<MessageView> views = allViews(frame);

        assertEquals(
                IntStream.range(0, 1500).mapToObj(String::valueOf).toList(),
                values(views).distinct().toList());
        assertArrayEquals(frame, bytesInGrids(views, frame.length));
    }

    @ParameterizedTest
    @EnumSource(
            value = Compression.class,
            names = {"NONE", "GZIP"})
    void aLongValueIsSplitBetweenCharacters(Compression compression) {
        String value = IntStream.range(0, 20_000)
                .mapToObj(i -> i + "\u20ac\ud83d\ude00")
                .collect(Collectors.joining());
        byte[] frame = ProduceFrames.of(compression, 1, 1, _ -> value);

        List<MessageView> views = allViews(frame);

        assertEquals(value, values(views).collect(Collectors.joining()));
        assertArrayEquals(frame, bytesInGrids(views, frame.length));
    }

    @ParameterizedTest
    @EnumSource(
            value = Compression.class,
            names = {"NONE", "GZIP"})
    void theLastPageHasTheLastRecordWhereverThePagesEnd(Compression compression) {
        Set<Integer> lastPages = new HashSet<>();
        // These lengths move the end of the last record across the end of the first page.
        for (int length = 64_000; length < 65_000; length += 25) {
            String first = "x".repeat(length);
            InputPages pages = pagesOf(ProduceFrames.of(compression, 1, 2, i -> i == 0 ? first : "last"));
            int last = pages.page(1).pager().last();
            lastPages.add(last);

            assertEquals("last", values(pages.page(last).views()).toList().getLast(), "length " + length);
        }
        assertEquals(Set.of(1, 2), lastPages);
    }

    @Test
    void everyMessageIsOnAPage() {
        byte[] frames = HexFormat.of().parseHex("0000000e0012000000000007000474657374".repeat(1000));

        assertTrue(pagesOf(frames).whyPrivate().contains("only the first messages were checked"));
        assertEquals(10, pagesOf(frames).page(Pager.OVERVIEW).views().size());
        assertEquals(
                1000, allViews(frames).stream().map(MessageView::id).distinct().count());
    }

    @Test
    void omittedRecordsOfALaterMessageLinkTheirPages() {
        byte[] first = ProduceFrames.of(Compression.NONE, 1, 600, _ -> "other");
        byte[] second = ProduceFrames.of(Compression.NONE, 1, 2000, String::valueOf);
        InputPages pages = pagesOf(ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array());

        List<Scope.PageRange> links = pages.page(4).views().getFirst().tree().stream()
                .map(TreeRow::pages)
                .filter(Objects::nonNull)
                .toList();

        int last = pages.page(4).pager().last();
        assertEquals(List.of(new Scope.PageRange(2, 3), new Scope.PageRange(5, last)), links);
        assertTrue(values(pages.page(2).views()).anyMatch("0"::equals));
        assertTrue(values(pages.page(last).views()).anyMatch("1999"::equals));
    }

    @Test
    void aNumberBeyondTheLastPageGetsANote() {
        InputPages.Page page = pagesOf(ProduceFrames.of(Compression.NONE, 1, 3, String::valueOf))
                .page(7);

        assertEquals("There is no page 7. This is the last page.", page.notes().getLast());
        assertEquals(List.of("0", "1", "2"), values(page.views()).toList());
    }

    @Test
    void anErrorIsOnEveryPage() {
        byte[] frame = ProduceFrames.of(Compression.NONE, 20, 60, String::valueOf);
        frame[frame.length - 6] ^= 1;

        for (MessageView view : allViews(frame)) {
            assertEquals(1, view.faults().size());
            assertTrue(view.rows().stream()
                    .flatMap(row -> row.cells().stream())
                    .anyMatch(cell -> view.faults().get(0).cell().equals(cell.id())));
        }
    }

    @Test
    void theDecompressionLimitIsNoErrorOfTheMessage() {
        InputPages pages = pagesOf(ProduceFrames.of(Compression.ZSTD, 1, 5, _ -> "x".repeat(1 << 20)));

        InputPages.Page overview = pages.page(Pager.OVERVIEW);
        assertEquals(List.of(), overview.views().get(0).faults());
        assertTrue(overview.views().get(0).tree().stream()
                .anyMatch(row -> row.note().contains("the page's limit")));
        assertTrue(overview.pager().isPartial());
        assertTrue(values(pages.page(1).views()).anyMatch(value -> value.startsWith("xxx")));
    }

    @Test
    void noBeginningOfAValidFrameHasAnError() {
        byte[] frame = ProduceFrames.of(Compression.NONE, 2, 2, String::valueOf);
        for (int length = 8; length < frame.length; length++) {
            MessageTree tree = new Explainer(REGISTRY).request(ByteBuffer.wrap(frame, 0, length));

            MessageView view = MessageViews.of(REGISTRY, "id", "Request", tree, Scope.ALL.withWireSize(frame.length));

            assertEquals(List.of(), view.faults(), "length " + length);
            assertFalse(view.tree().stream().anyMatch(TreeRow::failed), "length " + length);
            assertTrue(view.title().contains(", " + frame.length + " bytes"), view.title());
        }
    }
}
