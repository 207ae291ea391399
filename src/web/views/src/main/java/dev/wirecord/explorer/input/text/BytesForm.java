package dev.wirecord.explorer.input.text;

import dev.wirecord.explorer.input.GivenBytes;
import java.util.Optional;

/** A text format for bytes. */
public interface BytesForm {

    /**
     * Reads a text as a whole.
     *
     * @return nothing when the text is of another form
     * @throws InputException when it is of this form, and has a mistake
     */
    Optional<GivenBytes> read(String text);
}
