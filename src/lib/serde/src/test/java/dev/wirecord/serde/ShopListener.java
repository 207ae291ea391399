package dev.wirecord.serde;

import java.io.IOException;
import java.io.StringReader;
import java.util.Collection;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.PropertiesPropertySource;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** An instance of a Spring Boot application with the manual's setup. It forwards orders, except those of one customer. */
final class ShopListener implements AutoCloseable {

    static final String GROUP = "shop-listener";
    static final String BLOCKED_CUSTOMER = "customer-0";

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(KafkaAutoConfiguration.class)
    static class ErrorHandling {

        // tag::manual[]
        @Bean
        DefaultErrorHandler errorHandler(KafkaTemplate<?, ?> template) {
            return new DefaultErrorHandler(new DeadLetterPublishingRecoverer(template), new FixedBackOff(0, 1));
        }
        // end::manual[]
    }

    static class Forwarder {

        private final AtomicInteger forwarded = new AtomicInteger();
        private final KafkaTemplate<String, Object> template;

        Forwarder(KafkaTemplate<String, Object> template) {
            this.template = template;
        }

        @KafkaListener(id = GROUP, topics = ShopTopics.ORDERS)
        void onOrder(ConsumerRecord<String, Object> order) {
            if (Generation.get(order.value(), "customer").equals(BLOCKED_CUSTOMER)) {
                throw new IllegalArgumentException(BLOCKED_CUSTOMER + " is blocked");
            }
            forwarded.incrementAndGet();
            template.send(ShopTopics.FORWARDED, order.key(), order.value()).join();
        }
    }

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    ShopListener(String bootstrapServers, Class<?> orderType) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(Manual.SPRING.blocks("properties").get(0)));
        properties.put("spring.kafka.bootstrap-servers", bootstrapServers);
        properties.put("spring.kafka.consumer.auto-offset-reset", "earliest");
        // These only shorten the test.
        properties.put("spring.kafka.consumer.fetch-max-wait", "50ms");
        properties.put("spring.kafka.consumer.heartbeat-interval", "200ms");
        properties.put("spring.kafka.listener.poll-timeout", "100ms");
        properties.put("spring.kafka.producer.properties.linger.ms", "0");
        context.getEnvironment().getPropertySources().addFirst(new PropertiesPropertySource("shop", properties));
        context.register(ErrorHandling.class, Forwarder.class);

        // Kafka loads the configured record with the context class loader, which the listener's thread inherits.
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(orderType.getClassLoader());
        try {
            context.setClassLoader(orderType.getClassLoader());
            context.refresh();
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    int forwarded() {
        return context.getBean(Forwarder.class).forwarded.get();
    }

    int assignedPartitions() {
        Collection<TopicPartition> assigned = context.getBean(KafkaListenerEndpointRegistry.class)
                .getListenerContainer(GROUP)
                .getAssignedPartitions();
        return assigned == null ? 0 : assigned.size();
    }

    @Override
    public void close() {
        context.close();
    }
}
