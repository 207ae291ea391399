/**
 * Filters that inspect, change and reject the requests and responses of a connection. They use no sockets: the proxy, the
 * server, the mock broker and Netty pipelines all run the same {@link dev.wirecord.net.filter.FilterChain}.
 *
 * <p>The package has four layers. Each uses only those before it, except that the factories of {@code Filter} create the rest:
 *
 * <ol>
 *   <li>The messages, {@code Request} and {@code Response}, which know no filter.
 *   <li>The interfaces that filters implement and call, such as {@code Filter}, {@code FilterContext} and {@code Next}.
 *   <li>The chain, which {@code FilterConnection} runs. It has what protects every filter, such as the order of Produce requests.
 *   <li>The built-in filters, and {@code FilterChain}. A new one extends {@code BuiltInFilter}, and gets a factory in {@code Filter}.
 * </ol>
 */
@NullMarked
package dev.wirecord.net.filter;

import org.jspecify.annotations.NullMarked;
