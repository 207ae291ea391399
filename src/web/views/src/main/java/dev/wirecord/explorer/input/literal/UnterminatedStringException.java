package dev.wirecord.explorer.input.literal;

import dev.wirecord.explorer.input.InputException;

/** Thrown for a string literal without its closing quote. A line break that a terminal has added can cause this. */
final class UnterminatedStringException extends InputException {

    private static final long serialVersionUID = 1L;

    UnterminatedStringException(String text, int index) {
        super("Unterminated string literal.", index, text);
    }
}
