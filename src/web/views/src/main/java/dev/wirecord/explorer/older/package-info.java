/**
 * The messages of Kafka 3.9, for versions that Kafka 4 dropped. They are read from schemas that the build takes from
 * Kafka's jar, so there are no records of them.
 */
@NullMarked
package dev.wirecord.explorer.older;

import org.jspecify.annotations.NullMarked;
