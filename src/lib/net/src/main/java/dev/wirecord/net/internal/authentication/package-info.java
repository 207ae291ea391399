/** Both sides of SASL authentication as state machines, for the blocking pipeline and the filter chain. They do no I/O. */
@NullMarked
package dev.wirecord.net.internal.authentication;

import org.jspecify.annotations.NullMarked;
