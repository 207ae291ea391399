package org.example.billing;

import java.net.URI;
import java.net.URISyntaxException;

/** An adapter that throws a checked exception. */
final class UriAdapter {

    private UriAdapter() {}

    static String toWire(URI uri) {
        return uri.toString();
    }

    static URI fromWire(String text) throws URISyntaxException {
        return new URI(text);
    }
}
