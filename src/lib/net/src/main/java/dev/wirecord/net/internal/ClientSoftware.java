package dev.wirecord.net.internal;

import java.util.regex.Pattern;

/** The rule for the client software name and version in an ApiVersions request (KIP-511). */
public final class ClientSoftware {

    private static final Pattern VALID = Pattern.compile("[a-zA-Z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?");

    private ClientSoftware() {}

    /** Returns whether a broker accepts a name or a version. It responds to any other with INVALID_REQUEST. */
    public static boolean isValid(String nameOrVersion) {
        return VALID.matcher(nameOrVersion).matches();
    }
}
