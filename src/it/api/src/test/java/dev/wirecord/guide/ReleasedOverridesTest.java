package dev.wirecord.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.MavenScripts.Result;
import dev.wirecord.support.Repository;
import dev.wirecord.support.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the CI script on a change with the overrides of an earlier release. {@code released/README.md} describes the files. */
class ReleasedOverridesTest extends LockScriptFixture {

    private static final Path ROOT = Repository.path("src/it/api/released/overrides");
    private static final String CI = "BASE=base\n" + Repository.read("src/site/ci/check-lock.sh");

    @BeforeEach
    void commitTheBaseAndTheChange() throws Exception {
        commit("git init -q . && " + copy("base"));
        commit("git tag base && git rm -qr . && " + copy("change"));
    }

    private static String copy(String directory) {
        return "cp -R " + Shell.quote(ROOT.resolve(directory).toString()) + "/. .";
    }

    static IntStream lineNumbers() throws IOException {
        return IntStream.range(
                0, Files.readAllLines(ROOT.resolve("change/wire.overrides")).size());
    }

    @Test
    void theChangePassesAndTheReviewerSeesEachEdit() throws Exception {
        Result result = run(CI);

        assertEquals(0, result.status(), result.output());
        String notes = result.output().substring(result.output().indexOf("Checked wire.lock."));
        for (String edited : List.of("legacy/wire.lock", "Phone", "Order.Quantity", "Refund")) {
            assertTrue(notes.contains(edited), edited + " is not in " + notes);
        }
    }

    @ParameterizedTest
    @MethodSource("lineNumbers")
    void theChangeFailsWithoutOneOfItsLines(int number) throws Exception {
        Path overrides = project.resolve("wire.overrides");
        String line = Files.readAllLines(overrides).get(number);
        Files.writeString(overrides, Files.readString(overrides).replace(line + "\n", ""));
        commit("true");

        Result result = run(CI);

        assertEquals(1, result.status(), result.output());
        assertTrue(result.output().contains(line.replaceFirst(":.*", ": <reason>")), result.output());
    }
}
