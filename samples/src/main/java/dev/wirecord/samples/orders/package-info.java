/** The README's example: a request with a versioned field and a tagged field. */
package dev.wirecord.samples.orders;
