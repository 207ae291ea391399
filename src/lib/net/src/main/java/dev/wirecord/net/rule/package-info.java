/**
 * Rules for request handling and fault injection: they delay requests, respond to them, change responses or close
 * connections. Server, proxy and mock share this API, but differ in precedence: after a rule passes a request on,
 * server and mock try older rules, whereas the proxy forwards it to the broker.
 */
@NullMarked
package dev.wirecord.net.rule;

import org.jspecify.annotations.NullMarked;
