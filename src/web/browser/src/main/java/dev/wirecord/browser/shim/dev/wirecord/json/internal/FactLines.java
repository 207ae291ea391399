package dev.wirecord.browser.shim.dev.wirecord.json.internal;

import java.util.List;
import org.teavm.jso.JSBody;

/** Has the lines of the one file that explanations need, which the script begins with. */
public final class FactLines {

    private FactLines() {}

    public static List<String> of(Class<?> owner, String file) {
        return List.of(enumerations().split("\n"));
    }

    @JSBody(script = "return enumerations;")
    private static native String enumerations();
}
