package dev.wirecord.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the CI scripts of earlier releases. */
@Tag("slow")
class LockWorkflowTest extends LockScriptFixture {

    /** The script that passes {@code lock.base} in {@code check} mode and searches the log for a note. */
    private static final String CI = "BASE=origin/main\n" + Repository.read("src/it/api/released/check-lock-base.sh");

    /** The first script, which builds a second time in {@code compare} mode. */
    private static final String FIRST_CI = Repository.read("src/it/api/released/check-lock.sh");

    /** The script that uses {@code strict} mode and requires receipts. */
    private static final String STRICT_CI =
            "BASE=origin/main\n" + Repository.read("src/it/api/released/check-lock-strict.sh");

    /** The script that passes the new names of {@code wire.overrides} to the processor. */
    private static final String OVERRIDES_CI =
            "BASE=origin/main\n" + Repository.read("src/it/api/released/check-lock-overrides.sh");

    /** The script that requests its checks with {@code # rules 2}. */
    private static final String RULES_2_CI =
            "BASE=origin/main\n" + Repository.read("src/it/api/released/check-lock-rules-2.sh");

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

        write("String id", "@KafkaRetired record Retired(@KafkaField(tag = 0) String coupon) {}");
        assertPasses("git checkout -q origin/main -- wire.lock && mvn compile && git commit -qam retire");
        assertPasses(CI);
    }

    /** Starts a real javac, because relative paths depend on the working directory of its process. */
    @Test
    void theLockAndItsBaseMayHaveRelativePaths() throws Exception {
        Result reverted = run("""
                git show origin/main:wire.lock > base.lock
                "$JAVAC" -J-XX:TieredStopAtLevel=1 -proc:only -d "$OUTPUT" \\
                    -Awirecord.lock=wire.lock -Awirecord.lock.mode=check -Awirecord.lock.base=base.lock Order.java
                """);
        assertEquals(1, reverted.status());
        assertTrue(reverted.output().contains("[LockBaseChanged]"), reverted.output());

        assertPasses("""
                rm wire.lock &&
                "$JAVAC" -J-XX:TieredStopAtLevel=1 -proc:only -d "$OUTPUT" -Awirecord.lock=wire.lock Order.java &&
                git diff --exit-code wire.lock
                """);
    }

    @Test
    void aTrailerOrANewLockPasses() throws Exception {
        assertPasses("git commit -q --allow-empty -m 'Free tag 0' -m 'Wire-Lock-Override: never deployed'");
        assertPasses(CI);

        assertPasses("git rm -q wire.lock && git commit -qm none && git update-ref refs/remotes/origin/main HEAD");
        assertPasses("mvn compile && git add wire.lock && git commit -qm lock");
        assertEquals(new Result(0, "wire.lock is new.\n"), run(CI));
    }

    @Test
    void aRevertedVersionFailsWithoutTheTrailer() throws Exception {
        assertPasses("git reset -q --hard origin/main");
        Path source = project.resolve("Order.java");
        Files.writeString(source, Files.readString(source).replace("@KafkaEvent", "@KafkaEvent(versions = \"1-2\")"));
        assertPasses("mvn compile && git commit -qam version && git update-ref refs/remotes/origin/main HEAD");
        assertPasses("git revert --no-edit HEAD");

        assertFailsUntilOverridden(CI, "A locked version or message is gone.");
    }

    @Test
    void aRevertedEventFailsWithoutTheTrailer() throws Exception {
        Files.writeString(project.resolve("Order.java"), "class Order {}");
        assertPasses(": > wire.lock && git commit -qam 'Revert the event'");

        assertFailsUntilOverridden(CI, "A locked version or message is gone.");
    }

    @Test
    void aDeletedLockFailsWithoutTheTrailer() throws Exception {
        Files.writeString(project.resolve("Order.java"), "class Order {}");
        assertPasses("git rm -q wire.lock && git commit -qam 'Revert the event and its lock'");

        assertFailsUntilOverridden(CI, "wire.lock was deleted or moved.");
    }

    private void assertFailsUntilOverridden(String script, String message) throws Exception {
        Result result = run(script);
        assertNotEquals(0, result.status());
        assertTrue(result.output().contains(message), result.output());

        assertPasses("git commit -q --allow-empty -m Override -m 'Wire-Lock-Override: never deployed'");
        assertPasses(script);
    }

    @Test
    void anUnknownBaseFails() throws Exception {
        assertPasses("git reset -q --hard origin/main");
        assertPasses(CI);

        assertNotEquals(
                0, run("git update-ref -d refs/remotes/origin/main\n" + CI).status());
    }

    @Test
    void withTheFirstScriptARevertFailsUntilItsFieldIsRetired() throws Exception {
        Result reverted = run(FIRST_CI);

        String retired = "@KafkaRetired record Retired(@KafkaField(tag = 0) String coupon) {}";
        assertNotEquals(0, reverted.status());
        assertTrue(
                reverted.output().contains("[LockFieldGone]")
                        && reverted.output().contains(retired),
                reverted.output());

        assertTrue(reverted.output().contains("add 'Wire-Lock-Override: <reason>'"), reverted.output());

        write("String id", retired);
        assertPasses("mvn compile && git commit -qam retire");
        assertPasses(FIRST_CI);
        assertEquals("", run("git status --porcelain").output());
    }

    @Test
    void withTheFirstScriptATrailerOverridesTheComparison() throws Exception {
        assertPasses("git commit -q --allow-empty -m 'Free tag 0' -m 'Wire-Lock-Override: never deployed'");

        assertPasses(FIRST_CI);
    }

    @Test
    void withTheFirstScriptARevertThatIsPushedToMainFails() throws Exception {
        assertPasses("git update-ref refs/remotes/origin/main HEAD");
        assertTrue(run(FIRST_CI).output().contains("[LockFieldGone]"));

        assertPasses("git commit -q --allow-empty -m later && git update-ref refs/remotes/origin/main HEAD");
        assertTrue(
                run("BEFORE_PUSH=$(git rev-parse HEAD~2)\n" + FIRST_CI).output().contains("[LockFieldGone]"));
    }

    @Test
    void withTheFirstScriptTheFirstLockPassesWithAMessage() throws Exception {
        assertPasses("git rm -q wire.lock && git commit -qm none && git update-ref refs/remotes/origin/main HEAD");
        assertPasses("mvn compile && git add . && git commit -qm lock");

        assertEquals(
                new Result(0, "This is the first wire lock, so there is nothing to compare with.\n"), run(FIRST_CI));
    }

    @Test
    void withTheFirstScriptAShallowCloneFailsWithAMessage() throws Exception {
        Result shallow =
                run("git clone -q --depth 1 \"file://$PWD\" \"$OUTPUT/clone\" && cd \"$OUTPUT/clone\"\n" + FIRST_CI);

        assertEquals(
                new Result(1, "The wire lock cannot be compared in a shallow clone. Fetch the whole history.\n"),
                shallow);
    }

    @Test
    void withTheStrictScriptARevertedFieldFailsWithoutTheTrailer() throws Exception {
        assertFailsUntilOverridden(STRICT_CI, "[LockBaseChanged]");
        assertEquals("", run("git status --porcelain").output());
    }

    @Test
    void withTheStrictScriptARevertedEventNamesTheTrailer() throws Exception {
        Files.writeString(project.resolve("Order.java"), "class Order {}");
        Files.writeString(project.resolve("wire.overrides"), "Order: this script does not read the file\n");
        assertPasses(": > wire.lock && git add . && git commit -qm 'Revert the event'");

        assertFailsUntilOverridden(STRICT_CI, "add the line `Wire-Lock-Override: <reason>` to a commit message");
    }

    @Test
    void withTheStrictScriptARemovedFieldAndAnotherCollectionPass() throws Exception {
        String event = "@dev.wirecord.annotation.KafkaEvent(byName = true) record Order(%s) {}";
        Files.writeString(project.resolve("Order.java"), event.formatted("java.util.Set<String> tags, String note"));
        assertPasses(
                "rm wire.lock && mvn compile && git commit -qam new && git update-ref refs/remotes/origin/main HEAD");
        Files.writeString(project.resolve("Order.java"), event.formatted("java.util.List<String> tags, String note"));
        assertPasses("rm wire.lock && mvn compile");
        Files.writeString(project.resolve("Order.java"), event.formatted("java.util.List<String> tags"));
        assertPasses("mvn compile && git commit -qam edit");

        assertEquals(new Result(0, "Checked wire.lock.\n"), run(STRICT_CI));
    }

    @Test
    void withTheOverridesScriptARevertedFieldFailsWithoutItsLine() throws Exception {
        assertFailsWithoutItsLine(OVERRIDES_CI);
    }

    @Test
    void withTheRules2ScriptARevertedFieldFailsWithoutItsLine() throws Exception {
        assertFailsWithoutItsLine(RULES_2_CI);
    }

    @Test
    void withTheRules2ScriptARenumberedFieldFailsWithoutItsLine() throws Exception {
        write("String id, @KafkaField(tag = 0) String voucher, @KafkaField(tag = 1) String coupon", "");
        assertPasses("mvn compile && git commit -qam renumber");

        assertFailsWithoutItsLine(RULES_2_CI);
    }

    private void assertFailsWithoutItsLine(String script) throws Exception {
        Result rejected = run(script);
        assertEquals(1, rejected.status());
        assertTrue(rejected.output().contains("`Order.Coupon: <reason>`"), rejected.output());

        assertPasses("echo 'Order.Coupon: never deployed' > wire.overrides && git add . && git commit -qm Override");
        Result overridden = run(script);
        assertEquals(0, overridden.status(), overridden.output());
        assertTrue(overridden.output().endsWith("Checked wire.lock.\n"), overridden.output());
        assertEquals("", run("git status --porcelain").output());
    }
}
