package dev.wirecord.explorer.browser;

import java.util.List;

/** Measures the layout of the open page. Each method returns the texts that have the defect, so empty means correct. */
final class Geometry {

    private static final String BROKEN_WORDS = """
            const broken = new Set();
            const range = document.createRange();
            const walker = document.createTreeWalker(document.querySelector("main"), NodeFilter.SHOW_TEXT);
            while (walker.nextNode()) {
              const text = walker.currentNode;
              // Hex data has no words, and may break anywhere.
              for (const word of text.data.matchAll(/\\b(?!0x)\\w{3,}/g)) {
                range.setStart(text, word.index);
                range.setEnd(text, word.index + word[0].length);
                if (new Set(Array.from(range.getClientRects(), (box) => box.top)).size > 1) {
                  broken.add(word[0]);
                }
              }
            }
            return [...broken];
            """;

    private static final String CLIPPED = """
            return [...document.querySelectorAll(arguments[0])].filter((element) => {
              const range = document.createRange();
              range.selectNodeContents(element);
              const text = range.getBoundingClientRect();
              let isClipped = text.width === 0 || text.right > document.documentElement.clientWidth;
              for (let outer = element; outer; outer = outer.parentElement) {
                isClipped ||= getComputedStyle(outer).overflowX !== "visible"
                  && text.right > outer.getBoundingClientRect().right + 1;
              }
              return isClipped && element.textContent.trim() !== "";
            }).map((element) => element.textContent);
            """;

    private static final String CROWDED = """
            const [selector, gap] = arguments;
            const texts = [...document.querySelectorAll(selector)].map((element) => {
              const range = document.createRange();
              range.selectNodeContents(element);
              return { text: element.textContent, box: range.getBoundingClientRect() };
            }).filter((each) => each.box.width > 0);
            return texts.flatMap((a, i) => texts.slice(i + 1, i + 5)
              .filter((b) => Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top) > 2
                && Math.max(a.box.left, b.box.left) - Math.min(a.box.right, b.box.right) < gap)
              .map((b) => a.text + " | " + b.text));
            """;

    private Geometry() {}

    /** Returns the words with a line break inside. A {@code wbr} element ends a word. */
    static List<?> brokenWords(Browser browser) {
        return (List<?>) browser.script(BROKEN_WORDS);
    }

    /** Returns the texts that are hidden, cut off, or reachable only by horizontal scrolling. */
    static List<?> clipped(Browser browser, String selector) {
        return (List<?>) browser.script(CLIPPED, selector);
    }

    /** Returns the neighbouring texts that overlap, or are fewer than the given pixels apart on a line. */
    static List<?> crowded(Browser browser, String selector, int pixels) {
        return (List<?>) browser.script(CROWDED, selector, pixels);
    }

    /** Returns the number of pixels by which the page is wider than the window. */
    static long horizontalOverflow(Browser browser) {
        return (Long)
                browser.script("const root = document.documentElement; return root.scrollWidth - root.clientWidth");
    }
}
