package dev.wirecord.junit;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** A sweep of a test without background clients, whose result does not depend on the quiet period. */
@Retention(RetentionPolicy.RUNTIME)
@FaultSweep(strict = false, quietMillis = 1)
@interface QuickSweep {}
