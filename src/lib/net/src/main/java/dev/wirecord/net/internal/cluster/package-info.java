/** Connects the brokers of a mock cluster to their ports. */
@NullMarked
package dev.wirecord.net.internal.cluster;

import org.jspecify.annotations.NullMarked;
