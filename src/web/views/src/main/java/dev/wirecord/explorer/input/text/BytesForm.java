package dev.wirecord.explorer.input.text;

import dev.wirecord.explorer.input.GivenBytes;
import java.util.Optional;

/** A text format for bytes. */
public interface BytesForm {

    /**
     * Reads a text as a whole.
     *
     * @return nothing when the text is of another form
     * @throws dev.wirecord.explorer.input.InputException if the text has this form, but is malformed
     */
    Optional<GivenBytes> read(String text);
}
