package dev.wirecord.browser.shim.java.net;

/** No address is written in a browser, but the classes that read packets could. */
@SuppressWarnings("DoNotCallSuggester") // callers are compiled against the JDK's class
public final class InetAddress {

    private InetAddress() {}

    /** Refuses. */
    public static InetAddress getByAddress(byte[] address) {
        throw new UnsupportedOperationException();
    }

    /** Has no text. */
    public String getHostAddress() {
        throw new UnsupportedOperationException();
    }
}
