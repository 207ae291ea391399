package dev.wirecord.explorer.send;

/** The supported SASL mechanisms. */
public enum SaslMechanism {
    PLAIN("PLAIN"),
    SCRAM_SHA_256("SCRAM-SHA-256"),
    SCRAM_SHA_512("SCRAM-SHA-512"),
    OAUTHBEARER("OAUTHBEARER");

    private final String registeredName;

    SaslMechanism(String registeredName) {
        this.registeredName = registeredName;
    }

    /** Returns the name as in {@code sasl.mechanism}. */
    @Override
    public String toString() {
        return registeredName;
    }
}
