package dev.wirecord.explorer.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionTest {

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void readsTheTopicIdWithAndWithoutAByteOrderMark(Charset charset, boolean hasMark, @TempDir Path directory)
            throws IOException {
        String metadata = (hasMark ? "\ufeff" : "") + "version: 0\r\ntopic_id: AAAAAAAAAAEAAAAAAAAAAg\r\n";
        Files.writeString(directory.resolve("partition.metadata"), metadata, charset);

        assertEquals(
                Optional.of("AAAAAAAAAAEAAAAAAAAAAg"),
                Partition.topicId(directory.resolve("00000000000000000000.log")));
    }
}
