/** Benchmarks of record batches, in the sizes and compression framings that real producers send. */
@NullMarked
package dev.wirecord.jmh.batch;

import org.jspecify.annotations.NullMarked;
