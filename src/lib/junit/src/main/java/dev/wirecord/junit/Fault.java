package dev.wirecord.junit;

/**
 * One fault at one request.
 *
 * @param call the number of the request among those that the selector matches, from 1
 */
record Fault(FaultKind kind, Selector<?> selector, int call) {

    /** Returns the API and the kind, such as {@code "Produce outage"}. */
    String pair() {
        return selector.api() + " " + kind.description();
    }

    /** Returns the display name, such as {@code "Produce #2: outage (NOT_ENOUGH_REPLICAS)"}. */
    String name() {
        return selector.name() + " #" + call + ": " + kind.description()
                + selector.error(kind).map(error -> " (" + error.name() + ")").orElse("");
    }
}
