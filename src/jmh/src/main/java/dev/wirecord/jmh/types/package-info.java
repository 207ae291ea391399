/** One order with Java types, and the same order with plain types and a conversion written by hand. */
package dev.wirecord.jmh.types;
