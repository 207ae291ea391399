package dev.wirecord.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.MavenScripts.Result;
import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how {@code check-lock.sh} lists the notes of a change, in a terminal and on GitHub. */
@Tag("slow")
class LockScriptNotesTest extends LockScriptFixture {

    private static final String SCRIPT = Repository.read("src/site/ci/check-lock.sh");
    private static final String TITLE = "Review these notes of the wire lock";

    /** A build that leaves the receipts that the test has prepared. */
    private static final String PREPARED_BUILD = """
            mvn() { for file in $(git ls-files '*wire.lock'); do cp "$file.receipt" "$file.base.checked"; done; }
            """;

    @TempDir
    private Path github;

    @BeforeEach
    void createARepository() throws Exception {
        assertPasses("git init -q -b main .");
        commit(":");
    }

    @Test
    void endsWithTheNotesOfTheChangeAndListsThemOnlyOnce() throws Exception {
        replaceEmailByPhone();

        List<String> notes = notes("");
        assertEquals(1, notes.size(), notes.toString());
        assertTrue(
                notes.get(0).startsWith("Order.java:2: [LockFieldName] phone has the place of email,"), notes.get(0));

        commit("echo '// unrelated' >> Order.java");
        assertTrue(check("").endsWith("Checked wire.lock.\n"));
    }

    @Test
    void aMovedEventNeedsNoOverride() throws Exception {
        write("String id", "");
        commit("mvn compile");
        Path source = project.resolve("Order.java");
        Files.writeString(source, "package store; " + Files.readString(source));
        commit("git update-ref refs/remotes/origin/main HEAD && mvn compile");

        assertEquals(List.of("Order.java:1: [LockRenamed]"), places(notes("")));
    }

    @Test
    void aReceiptWithoutNotesPassesAndAddsNothing() throws Exception {
        prepare("wire.lock", "");

        assertTrue(check(PREPARED_BUILD + onGitHub()).endsWith("Checked wire.lock.\n"));
        assertFalse(Files.exists(summary()));
    }

    @Test
    void theAdviceOfANoteWorksOnAPullRequest() throws Exception {
        replaceEmailByPhone();

        revertAndAddANewField();

        assertPasses("BASE=HEAD~2\n" + SCRIPT);
    }

    @Test
    void aMergedEditIsUndoneWithTheOverrideThatTheManualNames() throws Exception {
        replaceEmailByPhone();
        String section =
                Page.read("reference/lock.md").section("Undo a merged edit").text();

        revertAndAddANewField();

        String error = run("BASE=HEAD~1\n" + SCRIPT).output();
        assertTrue(section.contains(Page.matches("error: \\[(\\w+)]", error).get(0)), error);
        commit("echo '" + Page.matches("`(\\S+): <reason>`", error).get(0) + ": never deployed' > wire.overrides");
        assertPasses("BASE=HEAD~2\n" + SCRIPT);
    }

    private void revertAndAddANewField() throws Exception {
        write("String email, @KafkaField(tag = 0) String phone", "");
        commit("git checkout -q HEAD~1 -- wire.lock && mvn compile");
    }

    @Test
    void listsTaggedFieldsRemovedForTheChangeThatRemovesThem() throws Exception {
        String event = "@dev.wirecord.annotation.KafkaEvent(byName = false) record Order(String id%s) {}";
        Files.writeString(project.resolve("Order.java"), event.formatted(", dev.wirecord.type.TaggedFields unknown"));
        commit("mvn compile");
        Files.writeString(project.resolve("Order.java"), event.formatted(""));
        commit("mvn compile");
        assertEquals(List.of("Order.java:1: [TaggedFieldsRemoved]"), places(notes("")));

        commit("echo 'class Unrelated {}' > Unrelated.java");
        assertEquals(List.of(), notes(""));
    }

    @Test
    void listsTaggedFieldsRemovedIfAnotherFileHadThem() throws Exception {
        commit("echo 'record Line(TaggedFields unknown) {}' > Line.java && touch Order.java");
        Files.writeString(project.resolve("Line.java"), "record Line() {}");
        prepare("wire.lock", "undated\tOrder.java\t3\tOrder\t-\t[TaggedFieldsRemoved] Line was locked with it.\n");

        assertEquals(List.of("Order.java:3: [TaggedFieldsRemoved]"), places(notes(PREPARED_BUILD)));
    }

    @Test
    void listsANewConstantOnceForAllEvents() throws Exception {
        String events = IntStream.rangeClosed(1, 5)
                .mapToObj(i -> "@KafkaEvent(byName = false) record E" + i + "(Status status) {}")
                .collect(Collectors.joining());
        write("Status status", events + "enum Status { OPEN }");
        commit("mvn compile");
        write("Status status", events + "enum Status { OPEN, PAID }");
        commit("rm wire.lock && mvn compile");

        assertEquals(
                List.of(
                        "Order.java:1: [LockNameNew] PAID is new in status, but released readers of version 1 reject it,"
                                + " because they have no @KafkaUnknown fallback. Upgrade all readers before you write it."
                                + " The same applies to Order.E1, Order.E2, Order.E3, Order.E4, Order.E5."),
                notes(""));
    }

    @Test
    void pathsStartAtTheRootOfTheRepositoryAndARecordWithoutACommittedFileIsNamed() throws Exception {
        commit("mkdir -p shop/a/target shop/b shop/common && echo target > .gitignore"
                + " && touch shop/a/A.java shop/a/target/G.java shop/common/C.java");
        prepare("shop/a/wire.lock", """
                new\tA.java\t2\ta.A\tLockNameNew Status.PAID\t[LockNameNew] PAID is new.
                new\t../common/C.java\t3\tcommon.C\t-\t[LockRenamed] Field X is now Y.
                new\ttarget/G.java\t4\ta.G\t-\t[LockRenamed] Field X is now Y.
                new\t../../../Outside.java\t5\tOutside\t-\t[LockRenamed] Field X is now Y.
                new\t-\t-\tlib.L\t-\t[LockRenamed] Field X is now Y.
                """);
        prepare("shop/b/wire.lock", """
                new\t-\t-\tb.B\tLockNameNew Status.PAID\t[LockNameNew] PAID is new in b.
                new\t-\t-\tlib.L\t-\t[LockRenamed] Field X is now Y.
                """);

        assertEquals(
                List.of(
                        "shop/a/A.java:2: [LockNameNew] PAID is new. The same applies to b.B.",
                        "shop/common/C.java:3: [LockRenamed] Field X is now Y.",
                        "shop/a/wire.lock:1: [LockRenamed] a.G: Field X is now Y.",
                        "shop/a/wire.lock:1: [LockRenamed] Outside: Field X is now Y.",
                        "shop/a/wire.lock:1: [LockRenamed] lib.L: Field X is now Y."),
                notes(PREPARED_BUILD + "cd shop\n"));
    }

    @Test
    void aNoteOfTwoModulesHasItsSourceLineAlthoughTheModuleWithoutTheSourceSortsFirst() throws Exception {
        commit("mkdir billing common && touch common/Address.java");
        prepare("billing/wire.lock", """
                new\t-\t-\tcommon.Address\t-\t[LockTagDropped] region is new.
                new\t-\t-\tlib.Line\tLockNameNew Status.PAID\t[LockNameNew] PAID is new in state.
                """);
        prepare("common/wire.lock", """
                new\tAddress.java\t2\tcommon.Address\t-\t[LockTagDropped] region is new.
                new\tAddress.java\t3\tcommon.Address\tLockNameNew Status.PAID\t[LockNameNew] PAID is new in status.
                """);

        assertEquals(
                List.of(
                        "common/Address.java:2: [LockTagDropped] region is new.",
                        "common/Address.java:3: [LockNameNew] PAID is new in status. The same applies to lib.Line."),
                notes(PREPARED_BUILD));
    }

    @Test
    void listsAnOverriddenFieldAndADeletedMessage() throws Exception {
        write("@KafkaField(tag = 0) String coupon", "@KafkaEvent(byName = false) record Refund(int cents) {}");
        commit("mvn compile");
        write("", "");
        commit(
                "rm wire.lock && mvn compile && printf 'Order.Coupon: unused\\nOrder.Refund: unused\\n' > wire.overrides");

        String output = run("BASE=HEAD~1\n" + Repository.read("src/site/ci/check-lock.sh"))
                .output();

        assertEquals(
                List.of(
                        "Order.java:1: [LockBaseChanged] The base has the field Coupon in Order, but the new lock has lost it.",
                        "wire.lock:1: [LockBaseUnlocked] Order.Refund: The message is no longer in this lock."),
                Page.matches("(?m)^(.+?\\.) .* An override accepts this\\.$", output));
    }

    @Test
    void deletedLocksAndTheOverridesOfAllModulesComeBeforeOtherNotes() throws Exception {
        commit("mkdir a b gone && echo 'format 3' > gone/wire.lock");
        prepare("a/wire.lock", "new\t-\t-\tA\t-\t[LockRenamed] Field X is now Y.\n");
        prepare("b/wire.lock", """
                new\t-\t-\tB\toverride B.X\t[LockBaseRemoved] B.X was removed.
                new\t-\t-\tB\toverride B.Y\t[LockBaseRemoved] B.Y was removed.
                """);
        commit("git rm -q gone/wire.lock && echo 'gone/wire.lock: module deleted' > wire.overrides");

        List<String> notes = notes(PREPARED_BUILD);

        assertEquals(
                List.of(
                        "gone/wire.lock:1: [LockBaseUnlocked]",
                        "b/wire.lock:1: [LockBaseRemoved]",
                        "b/wire.lock:1: [LockBaseRemoved]",
                        "a/wire.lock:1: [LockRenamed]"),
                places(notes));
        assertTrue(notes.get(0).contains("This lock was deleted. If its messages were deleted too,"), notes.get(0));
    }

    /** The escapes are those that {@code ActionCommand} in GitHub's runner decodes. */
    @Test
    void namesStayTextOnGitHub() throws Exception {
        String text = "[Id] <b>@team</b> &amp; `a` \\n %0A ##[error] $(id) gr\u00f6\u00dfe";
        commit("mkdir 'a,b:c %' && touch 'a,b:c %/A.java'");
        prepare("wire.lock", "new\ta,b:c %/A.java\t7\tA\t-\t" + text + "\n");

        assertEquals(List.of("a,b:c %/A.java:7: " + text), notes(PREPARED_BUILD));
        assertEquals(
                List.of("::notice file=a%2Cb%3Ac %25/A.java,line=7::a,b:c %25/A.java:7: " + text.replace("%", "%25")),
                notes(PREPARED_BUILD + onGitHub()));
        assertEquals(
                "\n### " + TITLE + "\n\n<p><code>a,b:c %/A.java:7: [Id] &lt;b&gt;@team&lt;/b&gt; &amp;amp; `a` \\n %0A"
                        + " ##[error] $(id) gr\u00f6\u00dfe</code></p>\n\n",
                Files.readString(summary()));
    }

    @ParameterizedTest
    @CsvSource({"10, Note 10.", "11, The wire lock has 2 more notes. See the job summary."})
    void theTenthAnnotationPointsToTheSummaryIfThereAreMore(int count, String tenth) throws Exception {
        prepareNumberedNotes(count, "");

        List<String> notices = notes(PREPARED_BUILD + onGitHub());

        assertTrue(notices.get(9).endsWith(tenth), notices.toString());
        assertTrue(notices.stream().allMatch(line -> line.startsWith("::notice")), notices.toString());
        List<String> numbers =
                IntStream.rangeClosed(1, count).mapToObj(String::valueOf).toList();
        assertEquals(numbers, Page.matches("Note (\\d+)", String.join("\n", notices)));
        assertEquals(numbers, Page.matches("Note (\\d+)", Files.readString(summary())));
    }

    @Test
    void theSummaryStaysBelowTheLimitOfGitHub() throws Exception {
        prepareNumberedNotes(300, "<".repeat(1000));

        assertEquals(301, notes(PREPARED_BUILD + onGitHub()).size());

        assertTrue(Files.size(summary()) < 1 << 20);
        assertTrue(Files.readString(summary())
                .endsWith("</code></p>\n<p>The log of this step has the remaining notes.</p>\n\n"));
    }

    @Test
    void aSummaryThatCannotBeWrittenDoesNotFailTheCheck() throws Exception {
        prepareNumberedNotes(1, "");
        Files.createDirectory(summary());

        assertTrue(check(PREPARED_BUILD + onGitHub()).contains("Note 1."));
    }

    private void replaceEmailByPhone() throws Exception {
        write("String email", "");
        commit("mvn compile");
        write("\nString phone", "");
        Path lock = project.resolve("wire.lock");
        Files.writeString(lock, Files.readString(lock).replace(" Email ", " Phone "));
        commit("mvn compile");
    }

    /** Commits an empty lock, and the receipt that {@link #PREPARED_BUILD} leaves for it. */
    private void prepare(String lock, String notes) throws Exception {
        Files.writeString(project.resolve(lock), "");
        Files.writeString(project.resolve(lock + ".receipt"), "# rules 2\n" + notes);
        commit(":");
    }

    private void prepareNumberedNotes(int count, String filler) throws Exception {
        prepare(
                "wire.lock",
                IntStream.rangeClosed(1, count)
                        .mapToObj(i -> "new\t-\t-\tA\t-\t[Id] " + filler + "Note " + i + ".\n")
                        .collect(Collectors.joining()));
    }

    private Path summary() {
        return github.resolve("summary.md");
    }

    private String onGitHub() {
        return "GITHUB_STEP_SUMMARY='" + summary() + "'\n";
    }

    /** Checks the last commit, which must pass, and returns the script's output. */
    private String check(String setup) throws Exception {
        Result result = run(setup + "BASE=HEAD~1\n" + SCRIPT);
        assertEquals(0, result.status(), result.output());
        assertEquals("", run("git status --porcelain").output());
        return result.output();
    }

    /** Returns the lines after the title of the notes. */
    private List<String> notes(String setup) throws Exception {
        return check(setup)
                .lines()
                .dropWhile(line -> !line.equals(TITLE + ":"))
                .skip(1)
                .toList();
    }

    private static List<String> places(List<String> notes) {
        return notes.stream()
                .map(note -> note.substring(0, note.indexOf(']') + 1))
                .toList();
    }
}
