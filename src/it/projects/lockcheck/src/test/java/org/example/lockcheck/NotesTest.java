package org.example.lockcheck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the notes that the CI script lists with those that Maven printed for the author. Two modules use a third. */
class NotesTest {

    private static final String SCRIPT = Repository.read("src/site/ci/check-lock.sh");

    @TempDir
    private static Path directory;

    private static Shop shop;

    @BeforeAll
    static void deployARelease() throws Exception {
        shop = new Shop(directory);
        shop.addModule("common");
        shop.replace("pom.xml", "<modules>", "<modules><module>common</module>");
        for (String module : List.of("events", "api")) {
            shop.addToPom(
                    module, "<dependencies><dependency>" + Shop.coordinates("common") + "</dependency></dependencies>");
        }
        write("common", "Customer", "record Customer(String email, TaggedFields unknown) {}");
        write("common", "Status", "enum Status { OPEN }");
        write(
                "events",
                "Sale",
                "@KafkaEvent(byName = false) record Sale(String city, common.Customer customer, common.Status status) {}");
        write("events", "Refund", "@KafkaEvent(byName = true) record Refund(String month, TaggedFields unknown) {}");
        write("api", "Receipt", "@KafkaEvent(byName = false) record Receipt(common.Status status) {}");
        commit("mvn -q compile");
    }

    @BeforeEach
    void startABranch() throws Exception {
        shop.succeed("git checkout -qf -B work main && git clean -qfdx :/");
    }

    @Test
    void eachCommitOfAChainHasTheNotesOfItsAuthorAndThePullRequestHasAll() throws Exception {
        List<String> all = new ArrayList<>();
        all.addAll(editAndCompare("Sale", "String city", "\n    java.time.DayOfWeek city", "[LockMeaning]"));
        all.addAll(editAndCompare("Refund", "String month", "java.time.Month month", "[LockMeaning]"));
        all.addAll(editAndCompare("Refund", ", TaggedFields unknown", "", "[TaggedFieldsRemoved]"));

        assertEquals(
                all.stream().sorted().toList(), listed("main").stream().sorted().toList());

        commit("echo 'Unrelated' > README.md");
        assertEquals(List.of(), listed("HEAD~1"));
    }

    @Test
    void theEditsOfAnotherModuleAreNamedAndListedOnce() throws Exception {
        write("common", "Customer", "record Customer(String phone) {}");
        write("common", "Status", "enum Status { OPEN, PAID }");
        // The errors for the new name and the new constant advise these lines.
        shop.replace("events/wire.lock", " Email ", " Phone ");
        for (String lock : List.of("api/wire.lock", "events/wire.lock")) {
            shop.write(lock, shop.read(lock).replaceFirst("( +)\"OPEN\"\n", "$0$1\"PAID\"\n"));
        }
        commit("mvn -q compile");

        List<String> notes = listed("main");

        assertEquals(
                List.of(
                        "api/src/main/java/api/Receipt.java:2: [LockNameNew] PAID is",
                        "events/wire.lock:1: [LockFieldName] common.Customer: phone",
                        "events/src/main/java/events/Sale.java:2: [TaggedFieldsRemoved] Customer was"),
                Page.matches("(?m)^(\\S+ \\S+ \\S+ \\S+)", String.join("\n", notes)));
        assertTrue(
                notes.get(0).endsWith("Upgrade all readers before you write it. The same applies to events.Sale."),
                notes.get(0));
    }

    /** Commits an edit of an event, and returns its one note, which the author and CI must both get. */
    private static List<String> editAndCompare(String event, String text, String replacement, String id)
            throws Exception {
        shop.replace("events/src/main/java/events/" + event + ".java", text, replacement);
        // Maven prints "file:[line,column] text", and indents the further sentences of a note.
        String log = commit("mvn clean compile -pl events -am").replaceAll("\n {2}(?=\\S)", " ");
        List<String> printed = Page.matches("(?m)^\\[INFO] .*/the shop/(.+\\.java:\\[.*)", log).stream()
                .map(note -> note.replaceFirst(":\\[(\\d+),\\d+]", ":$1:"))
                .toList();
        assertTrue(printed.size() == 1 && printed.get(0).contains(id), log);
        assertEquals(printed, listed("HEAD~1"));
        return printed;
    }

    /** Runs the script with a quiet Maven, and returns its notes with the paths from the project's directory. */
    private static List<String> listed(String base) throws Exception {
        String output = shop.succeed("BASE=" + base + "\n" + SCRIPT.replace("mvn clean verify", "mvn -q clean verify"));
        return Page.matches("(?m)^the shop/(\\S+:\\d+: .*)", output);
    }

    private static void write(String module, String name, String declaration) throws IOException {
        shop.write(
                module + "/src/main/java/" + module + "/" + name + ".java",
                "package %s; import dev.wirecord.annotation.*; import dev.wirecord.type.*;\npublic %s\n"
                        .formatted(module, declaration));
    }

    private static String commit(String command) throws Exception {
        return shop.succeed(command + " && git add -A && git commit -qm Edit");
    }
}
