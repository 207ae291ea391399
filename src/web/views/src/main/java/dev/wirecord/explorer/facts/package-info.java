/** Facts about Kafka that its schemas do not have: what numbers are called, and where errors come from. */
@NullMarked
package dev.wirecord.explorer.facts;

import org.jspecify.annotations.NullMarked;
