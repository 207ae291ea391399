package dev.wirecord.logical;

/** Keeps a version prefix out of a coordinator's key, which Kafka starts with the record type number instead. */
public final class CoordinatorKeyPrefix {

    private CoordinatorKeyPrefix() {}

    /**
     * Checks that Kafka would read the key's version as its record type number. Writing that number instead would silently move the keys
     * that programs have stored in their own topics and state stores.
     *
     * @throws UnsupportedOperationException if Kafka would read it as another record
     */
    public static void requireTypeId(String name, int typeId, int version) {
        if (typeId != version) {
            throw new UnsupportedOperationException(name
                    + " is a coordinator's key, so Kafka would read its version prefix "
                    + version + " as the record type number of another record. For Kafka's own topics, write the int16 "
                    + typeId
                    + ", and then the bytes of at(" + version
                    + ").encode(..). For a topic or store that already has such"
                    + " keys with their version, write the int16 " + version + " instead");
        }
    }
}
