/**
 * What a broker in memory is made of: {@link dev.wirecord.net.mock.Behaviour}s answer requests, and share a {@link
 * dev.wirecord.net.mock.Cluster} and a {@link dev.wirecord.net.mock.Clock}. Nothing here knows of sockets or rules.
 *
 * <p>The state in this package and its subpackages is not thread-safe. Callers hold the {@link
 * dev.wirecord.net.mock.ClusterLock}.
 */
@NullMarked
package dev.wirecord.net.mock;

import org.jspecify.annotations.NullMarked;
