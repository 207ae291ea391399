package dev.wirecord.junit;

import java.util.Set;

/**
 * What the warm-up run of a strict sweep has found to recognize clients and topics in later runs.
 *
 * @param testClients the {@linkplain ClientOrigins#placeInTest places} at which the test's own clients are created
 * @param topics the topic names of the warm-up run
 */
record Identities(Set<String> testClients, Set<String> topics) {

    static final Identities NONE = new Identities(Set.of(), Set.of());

    /** Returns the key under which runs compare a topic. Topics whose names change in every run share one. */
    String key(String topic) {
        return topics.contains(topic) ? topic : "*";
    }
}
