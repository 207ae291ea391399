package dev.wirecord.browser.script;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.facts.ErrorOrigin;
import dev.wirecord.explorer.facts.LibrdkafkaErrors;
import dev.wirecord.explorer.input.InputReader;
import dev.wirecord.json.internal.Enumerations;
import dev.wirecord.json.internal.FactLines;
import dev.wirecord.net.capture.LoosePackets;
import gg.jte.TemplateOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.diagnostics.DefaultProblemTextConsumer;
import org.teavm.diagnostics.Problem;
import org.teavm.model.CallLocation;
import org.teavm.tooling.EmptyTeaVMToolLog;
import org.teavm.tooling.TeaVMTool;
import org.teavm.tooling.TeaVMToolException;
import org.teavm.vm.TeaVMOptimizationLevel;

/** Compiles the explainer to a script when the module is built, unless it is there and made of the same. */
public final class ScriptCompiler {

    private static final String MAIN = "dev.wirecord.browser.Exports";

    /** What the script is put into, so that it has one global name. */
    private static final String SCRIPT = """
        // Made from Wirecord's explainer by TeaVM, with classes of TeaVM and jte: all under the Apache License 2.0,
        // https://www.apache.org/licenses/LICENSE-2.0
        // Its character tables are under the Unicode License. Distribute licenses.txt with this file.
        var wirecord = window.wirecord || {};
        (function (exports) {
        const resources = {%s};
        %s
        })(wirecord);
        """;

    private ScriptCompiler() {}

    /**
     * Compiles it.
     *
     * @param arguments where the script goes, and a folder to work in
     */
    public static void main(String[] arguments) throws IOException, TeaVMToolException {
        Path script = Path.of(arguments[0]);
        String sources = Sources.digest(
                ScriptCompiler.class,
                CodecRegistry.class,
                Enumerations.class,
                InputReader.class,
                LoosePackets.class,
                TemplateOutput.class,
                TeaVMTool.class);
        Path work = Files.createDirectories(Path.of(arguments[1]));
        Path known = work.resolve("sources");
        if (Files.exists(script)
                && Files.exists(known)
                && Files.readString(known).equals(sources)) {
            return;
        }
        String text = SCRIPT.formatted(
                resource(Enumerations.class, "enumerations.txt")
                        + resource(ErrorOrigin.class, "errors.csv")
                        + resource(LibrdkafkaErrors.class, "librdkafka-errors.txt"),
                compile(work));
        Files.createDirectories(script.getParent());
        Files.writeString(script, text);
        Files.writeString(known, sources);
    }

    /** Returns the member of a JavaScript object that has the text of a resource. */
    private static String resource(Class<?> owner, String file) {
        return "\"" + file + "\": `" + String.join("\n", FactLines.of(owner, file)) + "`,\n";
    }

    private static String compile(Path folder) throws IOException, TeaVMToolException {
        TeaVMTool tool = new TeaVMTool();
        tool.setLog(new EmptyTeaVMToolLog());
        tool.setClassLoader(ScriptCompiler.class.getClassLoader());
        tool.setMainClass(MAIN);
        tool.getTransformers().add(MissingMethods.class.getName());
        tool.setTargetDirectory(folder.toFile());
        tool.setTargetFileName("explainer.js");
        tool.setJsModuleType(JSModuleType.COMMON_JS);
        tool.setObfuscated(true);
        tool.setStrict(false);
        tool.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
        tool.generate();
        List<String> problems = new ArrayList<>();
        for (Problem problem : tool.getProblemProvider().getSevereProblems()) {
            DefaultProblemTextConsumer text = new DefaultProblemTextConsumer();
            problem.render(text);
            CallLocation location = problem.getLocation();
            problems.add(text.getText() + (location == null ? "" : " in " + location.getMethod()));
        }
        if (!problems.isEmpty()) {
            throw new IllegalStateException(String.join("\n", problems));
        }
        return Files.readString(folder.resolve("explainer.js"));
    }
}
