package dev.wirecord.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.kafka.CreateTopicsRequest;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.ProduceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PlanTest {

    private static final Selector<?> PRODUCE = FaultTable.named(ProduceRequest.class, "Produce");
    private static final Selector<?> COMMIT = FaultTable.named(OffsetCommitRequest.class, "OffsetCommit");

    private static List<Fault> faults(Selector<?> selector, int calls) {
        List<Fault> faults = new ArrayList<>();
        for (int call = 1; call <= calls; call++) {
            for (FaultKind kind : selector.kinds()) {
                faults.add(new Fault(kind, selector, call, ""));
            }
        }
        return faults;
    }

    @Test
    void theCapKeepsEveryKindForEveryApi() {
        List<Fault> all = faults(PRODUCE, 10_000);
        all.addAll(faults(COMMIT, 1));

        Plan plan = Plan.of(all, List.of(), 14, Baseline.UNKNOWN);

        assertEquals(14, plan.faults().size());
        assertEquals(all.size() - 14, plan.leftOut());
        assertEquals(combinations(all), combinations(plan.faults()));
    }

    @Test
    void noPairRepeatsWhileAnotherIsLeftOut() {
        List<Fault> all = faults(PRODUCE, 30);
        all.addAll(faults(COMMIT, 3));
        all.addAll(faults(FaultTable.fetch(0, 0), 2));
        all.addAll(faults(FaultTable.fetch(1, 0), 1));
        all.addAll(faults(FaultTable.named(CreateTopicsRequest.class, "CreateTopics"), 1));
        int pairs = combinations(all).size();

        for (int cap = 1; cap <= all.size(); cap++) {
            Plan plan = Plan.of(all, List.of(), cap, Baseline.UNKNOWN);
            assertEquals(cap, plan.faults().size());
            assertEquals(Math.min(cap, pairs), combinations(plan.faults()).size());
            assertEquals(pairs, plan.pairs());
        }
    }

    private static Set<String> combinations(List<Fault> faults) {
        return faults.stream()
                .map(fault -> fault.selector().api() + " " + fault.kind())
                .collect(Collectors.toSet());
    }

    @Test
    void everyTopicGetsItsFatalErrorsBeforeOtherApisGetAnyFault() {
        List<Fault> all = new ArrayList<>();
        for (int call = 1; call <= 20; call++) {
            for (FaultKind kind : PRODUCE.kinds()) {
                all.add(new Fault(kind, PRODUCE, call, call == 7 ? "invoices" : "orders"));
            }
        }
        all.addAll(faults(COMMIT, 1));

        Plan plan = Plan.of(all, List.of(), 10, Baseline.UNKNOWN);

        assertEquals(
                List.of("Produce fatal error on invoices", "Produce fatal error after handling on invoices"),
                plan.faults().stream()
                        .filter(fault -> fault.call() == 7)
                        .map(Fault::pair)
                        .toList());
        assertEquals(2 * PRODUCE.kinds().size() + COMMIT.kinds().size(), plan.pairs());
    }

    @Test
    void theCapSpreadsOverTheCallsOfAnApi() {
        List<Fault> all = faults(FaultTable.named(CreateTopicsRequest.class, "CreateTopics"), 101);

        Plan plan = Plan.of(all, List.of(), 5, Baseline.UNKNOWN);

        assertEquals(
                List.of(1, 26, 51, 76, 101),
                plan.faults().stream().map(Fault::call).toList());
        assertEquals(
                "Beyond maxRuns = 5: covered pairs at other requests (96). Set maxRuns = 101 to run them.",
                plan.reason());
        assertEquals(
                List.of(1, 51),
                Plan.of(all, List.of(), 2, Baseline.UNKNOWN).faults().stream()
                        .map(Fault::call)
                        .toList());
    }

    @Test
    void belowTheCapEveryFaultRunsOnce() {
        for (int calls = 1; calls < 20; calls++) {
            List<Fault> all = faults(PRODUCE, calls);
            assertEquals(
                    new Plan(all, 0, "", 8, Baseline.UNKNOWN), Plan.of(all, List.of(), all.size(), Baseline.UNKNOWN));
        }
    }

    @Test
    void aSavedFetchSelectorKeepsItsPosition() {
        Selector<?> fetch = FaultTable.fetch(3, 1L << 40);

        assertEquals(
                fetch.source(), FaultTable.named(fetch.type(), fetch.name()).source());
        assertEquals(FaultTable.ANY_FETCH, FaultTable.named(fetch.type(), FaultTable.ANY_FETCH.name()));
    }
}
