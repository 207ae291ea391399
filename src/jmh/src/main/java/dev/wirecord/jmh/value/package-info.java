/** Topic values in Wirecord, Protobuf and Avro. */
package dev.wirecord.jmh.value;
