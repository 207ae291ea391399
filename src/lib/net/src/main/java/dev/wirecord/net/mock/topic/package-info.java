/** The topics of a cluster, and the APIs that describe and administer them. */
@NullMarked
package dev.wirecord.net.mock.topic;

import org.jspecify.annotations.NullMarked;
