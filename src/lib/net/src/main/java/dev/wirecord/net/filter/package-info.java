/**
 * Filters that inspect, change and reject the requests and responses of a connection. They use no sockets: the proxy, the
 * server, the mock broker and Netty pipelines all run the same {@link dev.wirecord.net.filter.FilterChain}.
 */
@NullMarked
package dev.wirecord.net.filter;

import org.jspecify.annotations.NullMarked;
