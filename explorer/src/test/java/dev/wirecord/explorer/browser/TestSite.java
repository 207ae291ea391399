package dev.wirecord.explorer.browser;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.site.Site;
import dev.wirecord.explorer.site.SiteWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** The site of all messages, written once for all tests. */
final class TestSite {

    private static final Path FOLDER = write();

    private TestSite() {}

    private static Path write() {
        Path folder = Path.of("target", "test-site").toAbsolutePath();
        // Maven sets the id. Without it, as in an IDE, pages from an earlier run are never reused.
        String build = System.getProperty("build.id", UUID.randomUUID().toString());
        Path complete = folder.resolve("build.id");
        try (FileChannel lock = FileChannel.open(Path.of("target", "test-site.lock"), CREATE, WRITE)) {
            lock.lock();
            if (Files.notExists(complete) || !Files.readString(complete).equals(build)) {
                new SiteWriter(new Site(CodecRegistry.load(), false), folder).write(done -> {});
                Files.writeString(complete, build);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return folder;
    }

    static Path folder() {
        return FOLDER;
    }
}
