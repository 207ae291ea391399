package dev.wirecord.net;

import java.io.IOException;

/**
 * Reports that the server has certainly not handled a request, which is therefore safe to send again. After any other {@link
 * IOException}, the request may have been handled.
 *
 * <p>Either a {@linkplain KafkaServer#service service} closed gracefully before it started the call, or a connection with
 * {@link KafkaConnectionBuilder#reconnect} never sent the request. The cause has the reason, which can be permanent, such as
 * rejected credentials, so limit the number of attempts.
 */
public final class RequestNotHandledException extends IOException {

    private static final long serialVersionUID = 1;

    /** Creates the exception, for example in a test of code that repeats requests. */
    public RequestNotHandledException(String message, Throwable cause) {
        super(message, cause);
    }
}
