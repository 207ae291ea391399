/** Request handling for servers that respond themselves: authentication and version negotiation. */
@NullMarked
package dev.wirecord.net.internal.server;

import org.jspecify.annotations.NullMarked;
