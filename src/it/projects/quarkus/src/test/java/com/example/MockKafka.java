package com.example;

import dev.wirecord.net.MockBroker;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;

public class MockKafka implements QuarkusTestResourceLifecycleManager {
    private final MockBroker kafka = MockBroker.start();

    @Override
    public Map<String, String> start() {
        return Map.of("kafka.bootstrap.servers", kafka.address());
    }

    @Override
    public void inject(TestInjector injector) {
        injector.injectIntoFields(kafka, new TestInjector.MatchesType(MockBroker.class));
    }

    @Override
    public void stop() {
        kafka.close();
    }
}
