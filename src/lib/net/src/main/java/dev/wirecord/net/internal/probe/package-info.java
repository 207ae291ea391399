/** The hooks through which the fault sweep of wirecord-junit observes a running mock and injects its faults. */
@NullMarked
package dev.wirecord.net.internal.probe;

import org.jspecify.annotations.NullMarked;
