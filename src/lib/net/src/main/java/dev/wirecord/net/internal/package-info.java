/** Implementation packages, which are not exported and can change in any release. */
@NullMarked
package dev.wirecord.net.internal;

import org.jspecify.annotations.NullMarked;
