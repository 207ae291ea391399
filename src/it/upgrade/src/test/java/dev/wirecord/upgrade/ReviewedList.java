package dev.wirecord.upgrade;

import dev.wirecord.support.Repository;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;

/**
 * The findings of a check that need no change to a table. A line of the file is one entry, or a prefix such as a message name
 * followed by several entries. A # starts a comment.
 *
 * @param file the path from the repository root
 */
record ReviewedList(String file) {

    static ReviewedList named(String name) {
        return new ReviewedList("src/it/upgrade/reviewed/" + name + ".txt");
    }

    Set<String> entries() {
        Set<String> entries = new TreeSet<>();
        for (String line : Repository.read(file).lines().toList()) {
            String[] words = line.replaceFirst("#.*", "").strip().split(" +", -1);
            if (words.length == 1 && !words[0].isEmpty()) {
                entries.add(words[0]);
            }
            Arrays.stream(words).skip(1).forEach(word -> entries.add(words[0] + " " + word));
        }
        return entries;
    }

    /**
     * Fails unless the list has exactly these findings.
     *
     * @param table the file that a finding may have to be added to
     * @param task what to do there
     */
    void assertEqualTo(Set<String> findings, String table, String task) {
        assertContains(findings, table, task);
        assertWithin(findings);
    }

    /** Fails if a finding is not listed. */
    void assertContains(Set<String> findings, String table, String task) {
        Set<String> unlisted = new TreeSet<>(findings);
        unlisted.removeAll(entries());
        ManualWork.assertNone(table, task + ", or list them as reviewed in " + file, unlisted);
    }

    /** Fails if an entry is not one of those that can occur. */
    void assertWithin(Set<String> possible) {
        Set<String> obsolete = entries();
        obsolete.removeAll(possible);
        ManualWork.assertNone(file, "remove these entries, which no longer apply", obsolete);
    }
}
