/**
 * Benchmarks: generated codecs beside kafka-clients' and beside codecs written by hand, on the same messages.
 *
 * <p>Tried without gain, so nobody needs to try again:
 *
 * <ul>
 *   <li>numbers kept as the bytes of the wire until they are read
 *   <li>values set at constant offsets, which the JIT does by itself
 *   <li>a view of the array for reading an int16
 *   <li>a smaller reader, and the size of a list in a local variable
 *   <li>empty tagged fields compared by address, and a tag and its size written at once
 *   <li>a string decoder that keeps its array for the next string
 *   <li>sorting a set in its natural order, and then verifying the wire order
 *   <li>copying short ASCII strings four characters at a time
 *   <li>a cursor object for events by name, which loses half the gain of comparing tags in order, though it skips faster
 *   <li>decoding a tag before it is compared, and reading a tagged ASCII string together with its size
 * </ul>
 *
 * <p>Converting a nullable number or time where it is read or written saves its wrapper object, and up to 4 % on events. It
 * is not done, because the field path of an error relies on all conversions of a struct being in one place.
 */
package dev.wirecord.jmh;
