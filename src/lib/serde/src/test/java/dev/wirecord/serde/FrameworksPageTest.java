package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrameworksPageTest {

    @ParameterizedTest
    @CsvSource({
        "Schemas for copies, springboot",
        "Quarkus, quarkus",
        "Micronaut, micronaut",
        "Spring Cloud Stream, cloudstream",
        "Spring Boot 3, springboot3",
        "MapStruct, cloudstream"
    })
    void everyListingIsFromAProjectThatRuns(String heading, String project) throws IOException {
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("../../it/projects", project))) {
            for (Path file : files.filter(each -> each.toString().matches(".*\\.(java|properties|xml)"))
                    .toList()) {
                sources.append(Files.readString(file).replace("@mapstruct.version@", "${mapstruct.version}"));
            }
        }
        String all = Page.withoutWhitespace(sources.toString());
        List<Page.Block> blocks =
                Page.read("reference/frameworks.md").section(heading).blocks();

        assertFalse(blocks.isEmpty());
        blocks.forEach(block -> assertTrue(all.contains(Page.withoutWhitespace(block.code())), block.code()));
    }
}
