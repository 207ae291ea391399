/** The API versions of each Kafka release, for the version cap and the explorer. The browser script compiles this package too. */
@NullMarked
package dev.wirecord.net.internal.release;

import org.jspecify.annotations.NullMarked;
