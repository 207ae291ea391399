/**
 * SASL authentication. {@link dev.wirecord.net.sasl.SaslLogin} has a client's mechanism and credentials, and
 * {@link dev.wirecord.net.sasl.SaslUsers} has the credentials that a server accepts.
 */
@NullMarked
package dev.wirecord.net.sasl;

import org.jspecify.annotations.NullMarked;
