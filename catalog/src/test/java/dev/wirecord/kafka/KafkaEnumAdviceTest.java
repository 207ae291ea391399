package dev.wirecord.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.support.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the advice of the note EnumFromKafka against the enums of kafka-clients. */
@Tag("slow")
class KafkaEnumAdviceTest {

    @TempDir
    private Path directory;

    @Test
    void onlyAnEnumWithACodeIsAdvisedItsCode() throws IOException {
        String log = compile("""
                IsolationLevel a, ElectionType b, org.apache.kafka.common.acl.AclOperation c,
                GroupState d, ClassicGroupState e, GroupType f
                """, "");
        assertEquals(
                List.of("code", "code", "code", "`toString()`", "`toString()`", "`toString()`"),
                Page.matches("converts it to its (\\S+)\\.\\R", log));
    }

    @Test
    void theAdvisedAdapterOfGroupStateHasKafkasBytes() throws Exception {
        String component = "java.util.List<GroupState> states";
        String method = Page.matches("converts it to its `(.*?)`", compile(component, ""))
                .get(0);

        assertEquals("", compile("@KafkaField(adapter = Filter.States.class) " + component, """
                interface States {
                    static String toWire(GroupState state) { return state.%s; }
                    static GroupState fromWire(String wire) { return GroupState.parse(wire); }
                }
                """.formatted(method)));

        try (var loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            assertKafkasBytes((MessageCodec<?>)
                    loader.loadClass("FilterCodec").getField("INSTANCE").get(null));
        }
    }

    private static <T> void assertKafkasBytes(MessageCodec<T> codec) throws ReflectiveOperationException {
        T filter = codec.recordType().getConstructor(List.class).newInstance(List.of(GroupState.PREPARING_REBALANCE));
        byte[] expected = MessageUtil.toVersionPrefixedBytes(
                (short) 4, new ListGroupsRequestData().setStatesFilter(List.of("PreparingRebalance")));
        assertArrayEquals(expected, codec.encodeWithVersion(filter, 4));
        assertEquals(filter, codec.decodeWithVersion(expected));
    }

    private String compile(String components, String members) throws IOException {
        Path source = Files.writeString(directory.resolve("Filter.java"), """
                import dev.wirecord.annotation.*;
                import org.apache.kafka.common.*;

                @KafkaMessage(type = MessageType.DATA, versions = "4", flexible = "3+")
                public record Filter(%s) { %s }
                """.formatted(components, members));
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        String path = System.getProperty("java.class.path");
        ToolProvider.getSystemJavaCompiler()
                .run(null, log, log, "-processorpath", path, "-d", directory.toString(), source.toString());
        return log.toString(UTF_8);
    }
}
