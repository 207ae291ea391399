package dev.wirecord.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.util.Properties;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

class PluginJarTest {

    @Test
    void bundlesOneMinorVersionOfJackson() throws IOException {
        try (ZipFile jar = new ZipFile(System.getProperty("all.jar"))) {
            assertEquals(minorVersion(jar, "jackson-databind"), minorVersion(jar, "jackson-core"));
            assertEquals(minorVersion(jar, "jackson-databind"), minorVersion(jar, "jackson-annotations"));
        }
    }

    @Test
    void doesNotBundleSlf4jWhichWouldHideTheWorkersBinding() throws IOException {
        try (ZipFile jar = new ZipFile(System.getProperty("all.jar"))) {
            assertNull(jar.getEntry("org/slf4j/LoggerFactory.class"));
        }
    }

    private static String minorVersion(ZipFile jar, String artifact) throws IOException {
        Properties pom = new Properties();
        pom.load(jar.getInputStream(
                jar.getEntry("META-INF/maven/com.fasterxml.jackson.core/" + artifact + "/pom.properties")));
        return pom.getProperty("version").split("\\.", -1)[1];
    }
}
