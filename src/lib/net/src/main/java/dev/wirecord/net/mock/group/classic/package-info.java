/** Classic protocol groups, in which a member assigns the partitions. */
@NullMarked
package dev.wirecord.net.mock.group.classic;

import org.jspecify.annotations.NullMarked;
