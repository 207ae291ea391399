package dev.wirecord.connect;

import org.slf4j.LoggerFactory;

/**
 * Logs the converter's warnings. Only SLF4J reaches a worker's log file and has the connector's name in its MDC, but a
 * program outside a worker often has no SLF4J binding, so {@link System.Logger} gets them too.
 */
final class ConverterLog {

    private static final String NAME = WirecordConverter.class.getName();

    private ConverterLog() {}

    static void warn(String message) {
        System.getLogger(NAME).log(System.Logger.Level.WARNING, message);
        try {
            LoggerFactory.getLogger(NAME).warn(message);
        } catch (LinkageError e) {
            // SLF4J is optional: on the module path, this module cannot read it unless it is resolved as a module.
        }
    }
}
