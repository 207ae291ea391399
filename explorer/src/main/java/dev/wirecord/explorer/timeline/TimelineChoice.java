package dev.wirecord.explorer.timeline;

/**
 * An option of one of the list's filters.
 *
 * @param name the value to match
 * @param count the number of matching rows
 * @param first the number of the first matching row
 * @param since the time of that row since the first request
 */
public record TimelineChoice(String name, int count, int first, String since) {

    static TimelineChoice first(String name, TimelineRow row) {
        return new TimelineChoice(name, 1, row.number(), row.since());
    }

    TimelineChoice and(TimelineChoice later) {
        return new TimelineChoice(name, count + later.count, first, since);
    }
}
