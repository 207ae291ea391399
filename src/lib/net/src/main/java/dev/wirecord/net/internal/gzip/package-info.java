/** Decompresses gzipped captures and recordings, for the capture reader and the explorer. */
@NullMarked
package dev.wirecord.net.internal.gzip;

import org.jspecify.annotations.NullMarked;
