/**
 * The schema-based JSON converter, shared with the wirecord command. Not API: any release may change it.
 *
 * <p>A {@code Form} converts one type between Jackson's tokens and wire bytes, and builds no values in between. The
 * first token decides between the readable form and the wire form, so no input is tried twice.
 *
 * <p>Readable output must read back to equal bytes. Where it would not, as for duplicate keys, the wire form is
 * written.
 *
 * <p>After a failure, the text is parsed again, so that a syntax error or a duplicate key is reported first, with its
 * position.
 */
package dev.wirecord.json.internal;
