/** The log of one partition: its batches, producer state and leader epochs. */
@NullMarked
package dev.wirecord.net.mock.log;

import org.jspecify.annotations.NullMarked;
