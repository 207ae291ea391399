/** Consumer protocol groups (KIP-848), in which the coordinator assigns the partitions. */
@NullMarked
package dev.wirecord.net.mock.group.consumer;

import org.jspecify.annotations.NullMarked;
