package dev.wirecord.explorer.timeline;

import dev.wirecord.conversation.RequestId;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes frames into scripts of about a megabyte, so that a page loads only those that the user opens. A page on a file: URL
 * can load scripts, but cannot fetch data.
 */
final class FrameScripts implements Closeable {

    static final String FOLDER = "frames";

    private static final int SCRIPT_BYTES = 1 << 20;

    private final Path folder;
    private final Limits limits;
    private @Nullable Writer script;
    private int scripts;
    private int exchangesInScript;
    private long bytesInScript;
    private long bytes;
    private long largeBytes;

    /** @param site the page's directory */
    FrameScripts(Path site, Limits limits) {
        this.folder = site.resolve(FOLDER);
        this.limits = limits;
    }

    /**
     * Writes the frames of an exchange.
     *
     * @param records the decoded records as text; may be empty
     * @param command returns the command that shows the exchange, for a frame that is stored in part
     * @return their location: the number of the script and the index in it
     */
    String add(
            RequestId id, ByteBuffer request, Optional<ByteBuffer> response, String records, Supplier<String> command)
            throws IOException {
        Writer out = script;
        if (out == null || bytesInScript >= SCRIPT_BYTES) {
            out = next();
        }
        String responseText = response.isPresent() ? text(response.get(), command) : "null";
        byte[] lines = records.getBytes(StandardCharsets.UTF_8);
        bytes += lines.length;
        String decoded = records.isEmpty() ? "" : "," + literal(lines);
        out.write("[" + id.apiKey() + "," + id.apiVersion() + "," + text(request, command) + "," + responseText
                + decoded + "],\n");
        return scripts + "-" + exchangesInScript++;
    }

    private Writer next() throws IOException {
        close();
        if (scripts == 0) {
            deleteEarlier();
        }
        scripts++;
        exchangesInScript = 0;
        bytesInScript = 0;
        Writer out = Files.newBufferedWriter(folder.resolve(scripts + ".js"), StandardCharsets.US_ASCII);
        out.write("var wirecord = window.wirecord || {};\nwirecord.frames = [\n");
        script = out;
        return out;
    }

    /** Deletes the frames of an earlier run, which would otherwise be shared along with the directory. */
    private void deleteEarlier() throws IOException {
        Files.createDirectories(folder);
        try (DirectoryStream<Path> earlier = Files.newDirectoryStream(
                folder, file -> String.valueOf(file.getFileName()).matches("\\d+\\.js"))) {
            for (Path file : earlier) {
                Files.delete(file);
            }
        }
    }

    /**
     * Returns a frame as a string literal in base64, which cannot break out of the quotes. A frame beyond the limits becomes
     * an array of its beginning, its captured size and the command.
     */
    private String text(ByteBuffer frame, Supplier<String> command) {
        int size = frame.remaining();
        boolean isLarge = size > limits.wholeFrame();
        boolean isWhole = isLarge ? largeBytes + size <= limits.largeFrames() : size <= maxWholeSize();
        byte[] kept = new byte[isWhole ? size : Limits.BEGINNING];
        frame.duplicate().get(kept);
        if (isLarge && isWhole) {
            largeBytes += size;
        } else {
            bytes += kept.length;
        }
        return isWhole
                ? literal(kept)
                : "[" + literal(kept) + "," + size + "," + literal(command.get().getBytes(StandardCharsets.UTF_8))
                        + "]";
    }

    /** Returns the size up to which the next frame is stored completely, unless it is a large one. */
    int maxWholeSize() {
        return bytes < limits.allFrames() ? limits.wholeFrame() : Limits.BEGINNING;
    }

    private String literal(byte[] kept) {
        bytesInScript += kept.length;
        return '"' + Base64.getEncoder().encodeToString(kept) + '"';
    }

    /** Completes the last script. Call it before writing the page. */
    void finish() throws IOException {
        close();
        if (scripts == 0) {
            deleteEarlier();
        }
    }

    @Override
    public void close() throws IOException {
        if (script != null) {
            script.write("];\n");
            script.close();
            script = null;
        }
    }
}
