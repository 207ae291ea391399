/** Request handling for servers that respond themselves: the authentication stage and version negotiation. */
@NullMarked
package dev.wirecord.net.internal.server;

import org.jspecify.annotations.NullMarked;
