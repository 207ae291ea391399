/** Topic values in Wirecord, Protobuf, Avro, Apache Fory and SBE. */
package dev.wirecord.jmh.value;
