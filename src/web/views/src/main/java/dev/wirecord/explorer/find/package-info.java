/** Finds APIs, fields, errors and Kafka Improvement Proposals by words. */
@NullMarked
package dev.wirecord.explorer.find;

import org.jspecify.annotations.NullMarked;
