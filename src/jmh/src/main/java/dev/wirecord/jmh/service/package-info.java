/** The same service and its client, with Wirecord and with grpc-java. */
@NullMarked
package dev.wirecord.jmh.service;

import org.jspecify.annotations.NullMarked;
