package dev.wirecord.explorer.timeline;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Formats times for the page.
 *
 * @param beginning the time of the first request
 * @param zone the time zone to show
 */
record Times(Instant beginning, ZoneId zone) {

    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx", Locale.ROOT);

    /** Returns the date and time of the first request, with the UTC offset. */
    String date() {
        return DATE.format(beginning.atZone(zone));
    }

    String day(Instant time) {
        return time.atZone(zone).toLocalDate().toString();
    }

    /** Returns the time of day as the terminal prints it, which is the only time scale that the page shows. */
    String clock(Instant time) {
        return CLOCK.format(time.atZone(zone));
    }

    /** Returns the time since the first request, as in +0.250, +1:02.250 and +3:01:02.250. */
    String since(Instant time) {
        return "+" + length(Duration.between(beginning, time));
    }

    static String length(Duration time) {
        String seconds = String.format(Locale.ROOT, "%d.%03d", time.toSecondsPart(), time.toMillisPart());
        if (time.toMinutes() == 0) {
            return seconds;
        }
        String padded = time.toSecondsPart() < 10 ? "0" + seconds : seconds;
        return time.toHours() == 0
                ? time.toMinutes() + ":" + padded
                : String.format(Locale.ROOT, "%d:%02d:%s", time.toHours(), time.toMinutesPart(), padded);
    }
}
