package dev.wirecord.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.MavenScripts.Result;
import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import dev.wirecord.support.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks a revert of a deployed field against the lock of the base commit. */
@Tag("slow")
class LockWorkflowTest extends LockScriptFixture {

    private static final String CI = "BASE=origin/main\n" + Repository.read("src/site/ci/check-lock.sh");

    /** Deploys a tagged field, and then reverts its commit on a branch. */
    @BeforeEach
    void revertADeployedField() throws Exception {
        write("String id", "");
        assertPasses("git init -q . && mvn compile && git add . && git commit -qm first");
        write("String id, @KafkaField(tag = 0) String coupon", "");
        assertPasses("mvn compile && git commit -qam coupon && git update-ref refs/remotes/origin/main HEAD");
        assertPasses("git revert --no-edit HEAD");
    }

    @Test
    void aRevertFailsUntilTheLockHasItsFieldAgain() throws Exception {
        Result reverted = run(CI);
        assertNotEquals(0, reverted.status());
        assertTrue(reverted.output().contains("[LockBaseChanged]"), reverted.output());

        write(
                "String id",
                "@KafkaRetired record Retired(@SuppressWarnings(\"wirecord\") @KafkaField(tag = 0) String coupon) {}");
        assertPasses("git checkout -q origin/main -- wire.lock && mvn compile && git commit -qam retire");
        assertPasses(CI);
    }

    /** Starts a real javac, because relative paths depend on the working directory of its process. */
    @Test
    void theLockAndItsBaseMayHaveRelativePaths() throws Exception {
        Result reverted = run("""
                git show origin/main:wire.lock > wire.lock.base
                "$JAVAC" -J-XX:TieredStopAtLevel=1 -proc:only -d "$OUTPUT" -Awirecord.lock=wire.lock Order.java
                """);
        assertEquals(1, reverted.status());
        assertTrue(reverted.output().contains("[LockBaseChanged]"), reverted.output());

        assertPasses("""
                rm wire.lock wire.lock.base &&
                "$JAVAC" -J-XX:TieredStopAtLevel=1 -proc:only -d "$OUTPUT" -Awirecord.lock=wire.lock Order.java &&
                git diff --exit-code wire.lock
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"target", "*.lock"})
    void aLockThatIsNotCommittedFails(String ignored) throws Exception {
        commit("git rm -q wire.lock && echo '" + ignored + "' > .gitignore");

        Result result = run(CI.replaceFirst("origin/main", "none"));

        assertEquals(1, result.status());
        assertTrue(result.output().matches("(?s).*must be committed.*\n.. wire.lock\n"), result.output());
    }

    @Test
    void theBuildAfterAKilledScriptNamesTheFilesToDelete() throws Exception {
        run("sh -c 'mvn() { kill -9 $$; }; eval \"$0\"' " + Shell.quote(CI) + "; :");
        write("String id, @KafkaField(tag = 101) String note", "");

        Result blocked = run("mvn compile");

        assertEquals(1, blocked.status());
        Path base = Path.of(Page.matches("compares the wire lock with (.+), which", blocked.output())
                .getFirst());
        assertPasses("rm " + Shell.quote(base.toString()) + "* && mvn compile");
        assertEquals(
                " M Order.java\n M wire.lock\n", run("git status --porcelain").output());
    }

    @Test
    void aRevertedFieldFailsWithoutItsOverride() throws Exception {
        Result rejected = run(CI);
        assertEquals(1, rejected.status());
        assertTrue(rejected.output().contains("`Order.Coupon: <reason>`"), rejected.output());

        assertPasses("echo 'Order.Coupon: never deployed' > wire.overrides && git add . && git commit -qm Override");
        Result overridden = run(CI);
        assertEquals(0, overridden.status(), overridden.output());
        assertTrue(overridden.output().contains("Checked wire.lock.\n"), overridden.output());
        assertEquals("", run("git status --porcelain").output());
    }
}
