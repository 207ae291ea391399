/**
 * JUnit 5 support for the mock broker. {@link dev.wirecord.junit.MockBrokerExtension} injects a new mock into each test, and
 * {@link dev.wirecord.junit.FaultSweep} repeats a test with one injected fault per run.
 */
@NullMarked
package dev.wirecord.junit;

import org.jspecify.annotations.NullMarked;
