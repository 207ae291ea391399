/** The pages about Kafka's releases: the API versions of each, and the versions that they removed. */
@NullMarked
package dev.wirecord.explorer.site.releases;

import org.jspecify.annotations.NullMarked;
