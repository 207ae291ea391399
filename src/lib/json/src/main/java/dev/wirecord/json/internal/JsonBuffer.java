package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.util.Arrays;

/** Growing JSON text. Unlike a {@code StringBuilder}, it lets strings be decoded straight into its array. */
final class JsonBuffer {

    private static final int MAX_CAPACITY = Integer.MAX_VALUE - 8;
    private static final int MAX_LONG_CHARS = 20;

    char[] chars;
    int length;

    JsonBuffer(char[] chars) {
        this.chars = chars;
    }

    /** Makes room for that many more characters, and returns the array. */
    char[] reserve(long count) {
        if (count > chars.length - length) {
            grow(length + count);
        }
        return chars;
    }

    private void grow(long needed) {
        if (needed > MAX_CAPACITY) {
            throw new OutOfMemoryError("the JSON exceeds " + MAX_CAPACITY + " characters");
        }
        chars = Arrays.copyOf(chars, (int) Math.min(MAX_CAPACITY, Math.max(needed, 2L * chars.length)));
    }

    JsonBuffer append(char c) {
        reserve(1)[length++] = c;
        return this;
    }

    JsonBuffer append(char[] text) {
        System.arraycopy(text, 0, reserve(text.length), length, text.length);
        length += text.length;
        return this;
    }

    JsonBuffer append(String text) {
        text.getChars(0, text.length(), reserve(text.length()), length);
        length += text.length();
        return this;
    }

    JsonBuffer append(long number) {
        length = NumberOutput.outputLong(number, reserve(MAX_LONG_CHARS), length);
        return this;
    }

    void insert(int index, String text) {
        char[] target = reserve(text.length());
        System.arraycopy(target, index, target, index + text.length(), length - index);
        text.getChars(0, text.length(), target, index);
        length += text.length();
    }

    /** Inserts a character before the last {@code count} ones, which are too few for {@code arraycopy} to pay off. */
    void insertNearEnd(int count, char c) {
        char[] target = reserve(1);
        for (int i = length; i > length - count; i--) {
            target[i] = target[i - 1];
        }
        target[length++ - count] = c;
    }

    String substring(int from, int to) {
        return new String(chars, from, to - from);
    }

    /** Removes and returns the text from {@code start} on. */
    String cut(int start) {
        String tail = substring(start, length);
        length = start;
        return tail;
    }
}
