package dev.wirecord.explorer.conversation;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats the time of day as {@code HH:mm:ss.SSS}. It reuses the text of the last second, and is not thread-safe. */
public final class ClockText {

    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("HH:mm:ss.", Locale.ROOT).withZone(ZoneId.systemDefault());

    private long second = Long.MIN_VALUE;
    private String prefix = "";

    /** Returns a time in the system's time zone. */
    public String of(Instant time) {
        if (time.getEpochSecond() != second) {
            second = time.getEpochSecond();
            prefix = SECONDS.format(time);
        }
        int millis = time.getNano() / 1_000_000;
        return prefix + (millis < 10 ? "00" : millis < 100 ? "0" : "") + millis;
    }
}
