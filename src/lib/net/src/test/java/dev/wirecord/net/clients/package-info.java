/** Programs that know nothing of Wirecord, only Kafka's own clients, of whatever version is on their class path. */
@NullMarked
package dev.wirecord.net.clients;

import org.jspecify.annotations.NullMarked;
