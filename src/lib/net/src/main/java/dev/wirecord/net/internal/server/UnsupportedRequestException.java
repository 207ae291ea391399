package dev.wirecord.net.internal.server;

import dev.wirecord.conversation.RequestId;
import java.net.ProtocolException;

/** Closes the connection of a request whose API or version is not offered. */
public final class UnsupportedRequestException extends ProtocolException {
    private static final long serialVersionUID = 1L;

    private final int apiKey;
    private final int apiVersion;

    public UnsupportedRequestException(RequestId id) {
        super("unsupported API or version: " + id);
        this.apiKey = id.apiKey();
        this.apiVersion = id.apiVersion();
    }

    public int apiKey() {
        return apiKey;
    }

    public int apiVersion() {
        return apiVersion;
    }
}
