/** The group and offset APIs. */
@NullMarked
package dev.wirecord.net.mock.group.coordinator;

import org.jspecify.annotations.NullMarked;
