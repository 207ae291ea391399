package dev.wirecord.browser.shim.dev.wirecord.logical;

import java.util.OptionalInt;
import org.teavm.jso.JSBody;

/** Looks up time zone rules in the browser, which supports the years up to 275,760. */
final class ZoneOffsets {

    private ZoneOffsets() {}

    static OptionalInt at(String zone, long epochSeconds) {
        double offset = offset(zone, epochSeconds * 1000.0);
        return Double.isNaN(offset) ? OptionalInt.empty() : OptionalInt.of((int) offset);
    }

    // Java also has ids such as GMT+01:00, which Intl rejects.
    @JSBody(
            params = {"zone", "millis"},
            script = """
                    var fixed = new RegExp('^(?:Z|UTC|UT|GMT)?(?:([+-])([0-9]{2}):([0-9]{2})(?::([0-9]{2}))?)?$');
                    try {
                        var parts = fixed.exec(zone) || fixed.exec(
                            new Intl.DateTimeFormat('en-US', {timeZone: zone, timeZoneName: 'longOffset'})
                                .format(millis).split(' ').pop());
                        var seconds = (parts[2] || 0) * 3600 + (parts[3] || 0) * 60 + Number(parts[4] || 0);
                        return parts[1] === '-' ? -seconds : seconds;
                    } catch (e) {
                        return NaN;
                    }
                    """)
    private static native double offset(String zone, double millis);
}
