package dev.wirecord.upgrade;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FaultTableTest {

    @Test
    void everyBrokerApiHasItsFaultsOrIsReviewed() {
        Class<?> table = Internals.load("dev.wirecord.junit.FaultTable");
        Set<Object> listed = new HashSet<>((Set<?>) Internals.field(table, "IGNORED_APIS"));
        ((List<?>) Internals.field(table, "SELECTORS"))
                .forEach(selector -> listed.add(Internals.call(selector, "api")));

        ReviewedList.named("default-faults")
                .assertEqualTo(
                        Catalog.INSTANCE.requests().stream()
                                .filter(request -> request.schema().listeners().contains("broker"))
                                .map(Catalog::apiName)
                                .filter(api -> !listed.contains(api))
                                .collect(Collectors.toSet()),
                        Sources.JUNIT + "FaultTable.java",
                        "add these APIs to IGNORED_APIS if clients send them on a timer, or give them a selector");
    }
}
