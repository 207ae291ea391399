package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.fail;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.connect.WirecordConverter;
import dev.wirecord.console.WirecordFormatter;
import dev.wirecord.flink.WirecordTypeInfo;
import dev.wirecord.json.WirecordJson;
import dev.wirecord.junit.FaultSweep;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.netty.KafkaFrameDecoder;
import dev.wirecord.serde.WirecordSerde;
import dev.wirecord.testing.RoundTrip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Holds what programs and scripts rely on against its description. A break fails always; what is new has to be written
 * down, so that a review sees it.
 */
class ApiTest {

    private static final String UPDATE = "api.update";

    @Test
    void annotations() throws IOException {
        check("annotations.txt", describe(KafkaMessage.class, Members::of));
    }

    @Test
    void runtime() throws IOException {
        check("runtime.txt", describe(CodecRegistry.class, Members::of));
    }

    @Test
    void catalog() throws IOException {
        check("catalog.txt", describe(KafkaCodecs.class, Members::ofGenerated));
    }

    @Test
    void net() throws IOException {
        check("net.txt", describe(KafkaConnection.class, Members::of));
    }

    @Test
    void netty() throws IOException {
        check("netty.txt", describe(KafkaFrameDecoder.class, Members::of));
    }

    @Test
    void junit() throws IOException {
        check("junit.txt", describe(FaultSweep.class, Members::of));
    }

    @Test
    void serde() throws IOException {
        check("serde.txt", describe(WirecordSerde.class, Members::of));
    }

    @Test
    void flink() throws IOException {
        check("flink.txt", describe(WirecordTypeInfo.class, Members::of));
    }

    @Test
    void json() throws IOException {
        check("json.txt", describe(WirecordJson.class, Members::of));
    }

    @Test
    void testing() throws IOException {
        check("testing.txt", describe(RoundTrip.class, Members::of));
    }

    @Test
    void connect() throws IOException {
        check("connect.txt", describe(WirecordConverter.class, Members::of));
    }

    @Test
    void console() throws IOException {
        check("console.txt", describe(WirecordFormatter.class, Members::of));
    }

    @Test
    void command() throws IOException {
        check("command.txt", Commands.describe());
    }

    /** The explorer has no module descriptor, so its API is the released types that the file already lists. */
    @Test
    void explorer() throws IOException {
        Map<String, Set<String>> blocks = new TreeMap<>();
        for (String name :
                Description.parse(Files.readString(Path.of("explorer.txt"))).names()) {
            PublicTypes.named(name).ifPresent(type -> blocks.put(Members.header(type), Members.of(type)));
        }
        check("explorer.txt", new Description(blocks));
    }

    private static Description describe(Class<?> member, Function<Class<?>, Set<String>> lines) {
        Map<String, Set<String>> blocks = new TreeMap<>();
        PublicTypes.besides(member).forEach(type -> blocks.put(Members.header(type), lines.apply(type)));
        return new Description(blocks);
    }

    private static void check(String file, Description now) throws IOException {
        Path path = Path.of(file);
        Description released = Description.parse(Files.exists(path) ? Files.readString(path) : "");
        List<String> breaks = now.breaksOf(released);
        if (!breaks.isEmpty()) {
            fail("Released programs would break. Put this back, and deprecate what has to go:\n  "
                    + String.join("\n  ", breaks));
        }
        if (Boolean.getBoolean(UPDATE)) {
            Files.writeString(path, now.print());
        } else if (!now.equals(released)) {
            List<String> changed = new ArrayList<>(now.linesMissingIn(released));
            changed.addAll(released.linesMissingIn(now));
            fail("No program breaks, but src/it/api/" + file + " says otherwise than the code. Add -D" + UPDATE
                    + "=true to this command to write it anew:\n  " + String.join("\n  ", changed));
        }
    }
}
