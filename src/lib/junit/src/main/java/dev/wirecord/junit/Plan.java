package dev.wirecord.junit;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The faults of a sweep.
 *
 * @param faults those that get a run, in request order
 * @param leftOut the number of the others
 * @param reason names the others, and why they are left out
 */
record Plan(List<Fault> faults, int leftOut, String reason) {

    static final Plan EMPTY = new Plan(List.of(), 0, "");

    /**
     * Chooses at most {@code maxRuns} faults, in turn from each kind, and within a kind from each API.
     *
     * @param withoutReplica leader moves that the cluster cannot perform
     */
    static Plan of(List<Fault> possible, List<Fault> withoutReplica, int maxRuns) {
        List<Fault> byPreference = possible.stream()
                .sorted(Comparator.comparing(Fault::kind).thenComparing(fault -> FaultTable.rank(fault.selector())))
                .toList();
        List<Fault> ordered = alternate(
                byPreference,
                Fault::kind,
                ofKind -> alternate(ofKind, fault -> fault.selector().api(), Plan::spread));
        Set<Fault> chosen = new HashSet<>(ordered.subList(0, Math.min(maxRuns, ordered.size())));
        List<Fault> capped =
                byPreference.stream().filter(fault -> !chosen.contains(fault)).toList();

        List<String> reasons = new ArrayList<>();
        if (!capped.isEmpty()) {
            reasons.add("Beyond maxRuns = " + maxRuns + ": " + summary(capped) + ". Set maxRuns = " + possible.size()
                    + " to run them.");
        }
        if (!withoutReplica.isEmpty()) {
            reasons.add("No second in-sync replica: " + summary(withoutReplica)
                    + ". Use more brokers and replicas to run them.");
        }
        return new Plan(
                possible.stream().filter(chosen::contains).toList(),
                capped.size() + withoutReplica.size(),
                String.join(" ", reasons));
    }

    /** Groups faults by a key, orders each group, and takes from the groups in turn. */
    private static List<Fault> alternate(
            List<Fault> faults, Function<Fault, Object> key, Function<List<Fault>, List<Fault>> order) {
        Deque<Iterator<Fault>> groups = new ArrayDeque<>();
        faults.stream()
                .collect(groupingBy(key, LinkedHashMap::new, toList()))
                .values()
                .forEach(group -> groups.add(order.apply(group).iterator()));
        List<Fault> result = new ArrayList<>();
        while (!groups.isEmpty()) {
            Iterator<Fault> group = groups.remove();
            result.add(group.next());
            if (group.hasNext()) {
                groups.add(group);
            }
        }
        return result;
    }

    /** Orders faults so that every prefix covers the whole run: the first, the last, and then by bisection. */
    private static List<Fault> spread(List<Fault> faults) {
        if (faults.size() <= 2) {
            return faults;
        }
        int last = faults.size() - 1;
        List<Fault> result = new ArrayList<>(List.of(faults.get(0), faults.get(last)));
        Deque<int[]> gaps = new ArrayDeque<>();
        gaps.add(new int[] {0, last});
        while (!gaps.isEmpty()) {
            int[] gap = gaps.remove();
            int middle = (gap[0] + gap[1]) >>> 1;
            if (middle > gap[0]) {
                result.add(faults.get(middle));
                gaps.add(new int[] {gap[0], middle});
                gaps.add(new int[] {middle, gap[1]});
            }
        }
        return result;
    }

    private static String summary(Collection<Fault> faults) {
        return faults.stream()
                .collect(groupingBy(
                        fault -> fault.selector().api() + " " + fault.kind().description(),
                        LinkedHashMap::new,
                        counting()))
                .entrySet()
                .stream()
                .map(entry -> entry.getKey() + " (" + entry.getValue() + ")")
                .collect(joining(", "));
    }
}
