/**
 * What the catalog costs before it does anything: time to compile, bytes of class files, time to start. {@link
 * dev.wirecord.jmh.cost.Cost} prints those figures, and {@link dev.wirecord.jmh.cost.FirstValueCost} compares the first
 * value through a serde with Protobuf.
 */
package dev.wirecord.jmh.cost;
