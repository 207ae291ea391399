/**
 * The in-memory broker. {@link dev.wirecord.net.mock.ApiHandler}s handle requests, and share a
 * {@link dev.wirecord.net.mock.Cluster} and a {@link dev.wirecord.net.mock.Clock}. Nothing here depends on sockets or
 * rules.
 *
 * <p>The state in this package and its subpackages is not thread-safe. Callers hold the
 * {@link dev.wirecord.net.mock.ClusterLock}.
 */
@NullMarked
package dev.wirecord.net.mock;

import org.jspecify.annotations.NullMarked;
