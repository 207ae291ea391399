package dev.wirecord.explorer.input.log;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.Piece;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.input.text.WholeFrames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Extracts frames, in any byte format, from JSON strings such as Kibana or application log entries. */
public final class JsonTextForm implements BytesForm {

    private static final int SHORTEST = 12;

    @Override
    public Optional<GivenBytes> read(String text) {
        List<Piece> pieces = new ArrayList<>();
        for (JsonNode value : JsonForm.values(text)) {
            collect(value, pieces);
        }
        return pieces.isEmpty() ? Optional.empty() : Optional.of(new GivenBytes("a text in JSON", pieces, List.of()));
    }

    private static void collect(JsonNode value, List<Piece> pieces) {
        if (value.isTextual() && value.textValue().length() >= SHORTEST) {
            bytes(value.textValue()).filter(WholeFrames::fill).map(Piece::of).ifPresent(pieces::add);
        }
        value.forEach(inside -> collect(inside, pieces));
    }

    private static Optional<byte[]> bytes(String text) {
        byte[] letters = text.getBytes(StandardCharsets.ISO_8859_1);
        if (WholeFrames.fill(letters)) {
            return Optional.of(letters);
        }
        try {
            return Optional.of(BytesText.read(text).bytes());
        } catch (InputException e) {
            return Optional.empty();
        }
    }
}
