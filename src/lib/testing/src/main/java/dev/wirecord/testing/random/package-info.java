/** Seeded random scalars, shared with the tests that compare Wirecord with kafka-clients. Not part of the API. */
package dev.wirecord.testing.random;
