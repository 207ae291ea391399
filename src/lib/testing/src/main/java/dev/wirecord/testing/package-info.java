/** Checks that a codec round-trips in every version. Start with {@link dev.wirecord.testing.RoundTrip}. */
package dev.wirecord.testing;
