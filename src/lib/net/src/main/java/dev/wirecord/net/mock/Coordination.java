package dev.wirecord.net.mock;

import java.util.Arrays;
import java.util.Optional;

/** The coordinator types, with their key types in FindCoordinator. */
public enum Coordination {
    /** Consumer groups and their offsets. */
    GROUP(0),
    /** Transactions, by their transactional id. */
    TRANSACTION(1),
    /** The state of share groups. */
    SHARE(2);

    private final int keyType;

    Coordination(int keyType) {
        this.keyType = keyType;
    }

    /** Returns the type for a FindCoordinator key type; empty if it is unknown. */
    static Optional<Coordination> of(int number) {
        return Arrays.stream(values()).filter(type -> type.keyType == number).findFirst();
    }
}
