package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.wirecord.net.MockBroker;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class DevtoolsTest {

    /** Starts another JVM, because devtools turns itself off in tests. */
    @Test
    void worksInTheRestartClassLoader() throws Exception {
        Path log = Path.of("target/devtools.log");
        try (MockBroker kafka = MockBroker.start()) {
            Process application = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Billing.class.getName(),
                            "--spring.kafka.bootstrap-servers=" + kafka.address(),
                            "--spring.devtools.livereload.enabled=false")
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                Migration.check(kafka, new ObjectMapper()::writeValueAsBytes, "error.orders.billing");
            } finally {
                application.destroyForcibly().waitFor();
            }
        }
        assertThat(log).content().contains("restartedMain");
    }
}
