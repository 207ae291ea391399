/** Sends the same raw requests to the mock and to a real broker, in every API version, and compares the responses. */
@NullMarked
package dev.wirecord.net.raw;

import org.jspecify.annotations.NullMarked;
