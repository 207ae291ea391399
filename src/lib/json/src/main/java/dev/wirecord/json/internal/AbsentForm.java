package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;

/** An optional that reserves one wire value for "empty": null, or that value. */
final class AbsentForm extends Form {

    private final ScalarForm inner;
    private final Object absent;
    private final byte[] absentBytes;

    AbsentForm(ScalarForm inner, Object absent) {
        this.inner = inner;
        this.absent = absent;
        BodyBuffer out = new BodyBuffer(inner.type.size());
        inner.put(out, absent);
        this.absentBytes = out.toByteArray();
    }

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        if (json.is(JsonToken.VALUE_NULL) || isAbsentInteger(json.parser)) {
            json.out.put(absentBytes);
            return true;
        }
        int start = json.out.size();
        if (!inner.tryEncode(json)) {
            return false;
        }
        if (inner instanceof TimeForm && json.out.endsWith(start, absentBytes)) {
            throw Mismatch.invalid(JsonWords.of(json.parser) + " is ambiguous: its wire value " + absent
                    + " is reserved for an empty optional; write null for that");
        }
        return true;
    }

    // The inner form would reject it as an enum code or a time of day.
    private boolean isAbsentInteger(JsonParser parser) throws IOException {
        return inner instanceof IntegerForm
                && IntegerForm.isLong(parser)
                && parser.getLongValue() == ((Number) absent).longValue();
    }

    @Override
    void decode(Decoding bytes) {
        if (bytes.isReadable && bytes.skip(absentBytes)) {
            bytes.out.append("null");
        } else {
            inner.decode(bytes);
        }
    }

    @Override
    Object read(Decoding bytes) {
        return inner.read(bytes);
    }

    @Override
    String expected() {
        return inner.expected() + ", or null";
    }
}
