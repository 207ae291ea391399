package dev.wirecord.junit;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.wirecord.junit.incidents.Incidents;

/** The sweeps of {@link IncidentsTest} and {@link StrictSweepTest}. They run together, because they mostly wait. */
final class StrictSweeps {

    static final Sweep ALL = Sweep.of(
            Sweep.parallel(40),
            selectClass(Incidents.Buggy.class),
            selectClass(Incidents.Corrected.class),
            selectClass(StrictSweepTest.Applications.class),
            selectClass(StrictSweepTest.OnASharedMock.class),
            selectClass(StrictSweepTest.OnAStrictMock.class),
            selectClass(StrictSweepTest.OnlyInTeardown.class));

    private StrictSweeps() {}
}
