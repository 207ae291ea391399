package dev.wirecord.explorer.input.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.json.internal.TimeFormat;
import dev.wirecord.logical.IsoTimes;
import dev.wirecord.logical.LogicalType.Category;
import dev.wirecord.logical.LogicalType.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class JavaValueTextTest {
    static Stream<Kind> times() {
        return Stream.of(Kind.values()).filter(kind -> kind.category() == Category.TIME);
    }

    @ParameterizedTest
    @MethodSource("times")
    void everyTimeHasAnExampleThatAllToolsReadAlike(Kind kind) {
        Object wire = JavaValueText.parse(kind, kind.example());
        List<Object> parts = wire instanceof FieldValues struct ? kind.parts(struct.fields()) : List.of(wire);

        assertEquals(Optional.of(kind.example()), IsoTimes.format(kind, parts));
        assertEquals(wire, JavaValueText.parse(kind, TimeFormat.of(kind).format(parts)));
        assertEquals(kind.isTimeInteger(), TimeFormat.of(kind) instanceof TimeFormat.OfInteger);
        assertEquals(kind.isTimeStruct(), kind.unit().isEmpty());
    }
}
