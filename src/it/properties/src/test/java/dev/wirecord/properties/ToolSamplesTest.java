package dev.wirecord.properties;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.explorer.json.JsonEncoder;
import dev.wirecord.explorer.json.JsonTemplate;
import dev.wirecord.explorer.site.PageExamples;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * For every message that the tests of {@code src/it/types} declare, the codec decodes the sample that each tool builds. A
 * schema does not describe the checks in constructors, setters and adapters, so those may still reject a sample.
 */
@Tag("slow")
class ToolSamplesTest {

    private static final String PACKAGE = "dev.wirecord.types.";

    /** Classes that deliberately cannot hold arbitrary values, because of a final field or swapped arguments. */
    private static final Set<String> UNRESTORABLE = Set.of("Finals", "Guarded", "NamedFinals", "Stubborn", "Transfer");

    enum Tool {
        TEMPLATE,
        SMALLEST,
        PAGE
    }

    private final List<String> failures = new ArrayList<>();
    private int decoded;

    @ParameterizedTest
    @EnumSource
    void theCodecDecodesTheSample(Tool tool) throws IOException {
        // On the class path, these messages would be in the registries of all other tests.
        URL classes =
                Repository.path("src/it/types/target/test-classes").toUri().toURL();
        ClassLoader original = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes}, original)) {
            // Some adapters load a registry themselves.
            Thread.currentThread().setContextClassLoader(loader);
            for (CodecProvider provider : ServiceLoader.load(CodecProvider.class, loader)) {
                if (provider.getClass().getName().startsWith(PACKAGE)) {
                    checkAll(tool, provider);
                }
            }
        } finally {
            Thread.currentThread().setContextClassLoader(original);
        }

        assertEquals(List.of(), failures);
        assertTrue(decoded > 400, "only " + decoded + " samples were decoded");
    }

    private void checkAll(Tool tool, CodecProvider provider) {
        CodecRegistry registry = CodecRegistry.of(provider);
        for (int i = 0; i < provider.entries().size(); i++) {
            MessageCodec<?> codec = provider.codec(i);
            Versions versions = codec.schema().versions();
            for (int version = versions.lowest(); version <= versions.highest(); version++) {
                check(codec, version, sample(tool, registry, codec.schema(), version));
            }
        }
    }

    private static byte[] sample(Tool tool, CodecRegistry registry, MessageSchema message, int version) {
        return switch (tool) {
            case TEMPLATE -> new JsonEncoder(message, version).encode(JsonTemplate.of(message, version, true));
            case SMALLEST -> SmallestMessage.body(message, version);
            case PAGE -> PageExamples.body(registry, message, version);
        };
    }

    private void check(MessageCodec<?> codec, int version, byte[] sample) {
        try {
            codec.at(version).decode(sample);
            decoded++;
        } catch (RuntimeException e) {
            if (!UNRESTORABLE.contains(codec.name()) && !isFromDeclaredCode(e)) {
                failures.add(codec.getClass().getSimpleName() + " v" + version + ": " + e);
            }
        }
    }

    /** Returns whether an exception or one of its causes passed through hand-written code of the type tests. */
    private static boolean isFromDeclaredCode(Throwable failure) {
        return Arrays.stream(failure.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().startsWith(PACKAGE)
                                && !frame.getClassName().matches(".*Codec(\\$.*)?"))
                || (failure.getCause() != null && isFromDeclaredCode(failure.getCause()));
    }
}
