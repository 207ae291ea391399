package dev.wirecord.browser.shim.dev.wirecord.json.internal;

import java.util.List;
import org.teavm.jso.JSBody;

/** Reads the text resources that the script begins with. */
public final class FactLines {

    private FactLines() {}

    public static List<String> of(Class<?> owner, String file) {
        return List.of(text(file).split("\n"));
    }

    @JSBody(params = "file", script = "return resources[file];")
    private static native String text(String file);
}
