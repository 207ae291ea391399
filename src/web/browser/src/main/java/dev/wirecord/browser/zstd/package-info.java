/** Decompresses Zstandard (RFC 8878), with the errors of zstd itself. */
@NullMarked
package dev.wirecord.browser.zstd;

import org.jspecify.annotations.NullMarked;
