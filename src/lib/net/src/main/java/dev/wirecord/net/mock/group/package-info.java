/** The state common to all group types: members and committed offsets. */
@NullMarked
package dev.wirecord.net.mock.group;

import org.jspecify.annotations.NullMarked;
