/** The README's example: a request with an enum, a map, a versioned field and a tagged field. */
package dev.wirecord.samples.orders;
