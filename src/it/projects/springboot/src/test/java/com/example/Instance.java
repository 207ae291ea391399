package com.example;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;

/** One running instance of the application. Only the JDK's types cross its class loader. */
record Instance(ConfigurableApplicationContext context, ClassLoader release) implements AutoCloseable {

    static Instance start(ClassLoader release, String bootstrapServers, String... profiles) throws Exception {
        Class<?> application = release.loadClass(BillingApplication.class.getName());
        SpringApplicationBuilder builder = new SpringApplicationBuilder(new DefaultResourceLoader(release), application)
                .profiles(profiles)
                .properties("spring.config.name=billing", "spring.kafka.bootstrap-servers=" + bootstrapServers)
                // These only make the test shorter and quieter.
                .properties(
                        "spring.kafka.consumer.fetch-max-wait=50ms",
                        "spring.kafka.consumer.heartbeat-interval=100ms",
                        "spring.kafka.listener.poll-timeout=100ms",
                        "spring.main.banner-mode=off",
                        "spring.main.log-startup-info=false",
                        "logging.level.org.apache.kafka=warn");
        ConfigurableApplicationContext[] context = new ConfigurableApplicationContext[1];
        runIn(release, () -> context[0] = builder.run());
        return new Instance(context[0], release);
    }

    @SuppressWarnings("unchecked") // OrderApi has this type.
    void post(String path, String body) {
        runIn(release, () -> context.getBean("orderApi", BiConsumer.class).accept(path, body));
    }

    @SuppressWarnings("unchecked") // AuditLog has this type.
    List<String> log() {
        return (List<String>) context.getBean("auditLog", Supplier.class).get();
    }

    void stopListeners() {
        context.getBean(KafkaListenerEndpointRegistry.class).stop();
    }

    int assignedPartitions() {
        return context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainers().stream()
                .map(container -> container.getAssignedPartitions())
                .mapToInt(partitions -> partitions == null ? 0 : partitions.size())
                .sum();
    }

    @Override
    public void close() {
        context.close();
    }

    /** Kafka, Spring and Jackson load classes with the context class loader, which the listeners' threads inherit. */
    private static void runIn(ClassLoader release, Runnable action) {
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(release);
        try {
            action.run();
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }
}
