package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.net.mock.Apis;

/** Handles some of the group APIs. */
interface Handlers {

    /** Registers its request handlers. */
    void serve(Apis apis);
}
