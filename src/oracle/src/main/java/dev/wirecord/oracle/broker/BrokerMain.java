package dev.wirecord.oracle.broker;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Formats a broker's storage and runs the broker in the same JVM, because both load mostly the same classes. */
final class BrokerMain {

    private BrokerMain() {}

    /** Takes the path of {@code server.properties}, followed by options for {@code kafka-storage.sh format}. */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        List<String> format = new ArrayList<>(List.of("format", "--ignore-formatted", "--config"));
        format.addAll(List.of(arguments));
        // Reflection, because only the modules that start brokers depend on the broker's jars.
        Object status = Class.forName("kafka.tools.StorageTool")
                .getMethod("execute", String[].class, PrintStream.class)
                .invoke(null, format.toArray(String[]::new), System.out);
        if (!Integer.valueOf(0).equals(status)) {
            throw new IllegalStateException("Formatting the storage failed with status " + status);
        }
        Object brokerArguments = new String[] {arguments[0]};
        Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, brokerArguments);
    }
}
