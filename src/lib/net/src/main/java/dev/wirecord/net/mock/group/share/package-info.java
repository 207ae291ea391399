/** Share groups, whose members read the same partitions and acknowledge each record (KIP-932). */
@NullMarked
package dev.wirecord.net.mock.group.share;

import org.jspecify.annotations.NullMarked;
