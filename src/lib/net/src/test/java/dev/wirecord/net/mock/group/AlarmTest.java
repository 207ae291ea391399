package dev.wirecord.net.mock.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AlarmTest {

    private final List<String> renewSession = new ArrayList<>();

    @Test
    void ringsOnceAndForTheLastSettingOnly() throws Exception {
        ManualTimer timer = new ManualTimer();
        Alarm alarm = new Alarm(timer);
        alarm.set(Duration.ofSeconds(1), () -> renewSession.add("first"));
        alarm.set(Duration.ofSeconds(2), () -> renewSession.add("second"));

        timer.pass(Duration.ofSeconds(10));

        assertEquals(List.of("second"), renewSession);
    }

    @Test
    void staysSilentWhenItIsClearedTooLateToCancel() {
        List<Runnable> running = new ArrayList<>();
        Alarm alarm = new Alarm((delay, task) -> {
            running.add(task);
            return new CompletableFuture<>();
        });
        alarm.set(Duration.ofSeconds(1), () -> renewSession.add("rings"));
        alarm.clear();

        running.forEach(Runnable::run);

        assertEquals(List.of(), renewSession);
    }
}
