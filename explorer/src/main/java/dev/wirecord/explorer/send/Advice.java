package dev.wirecord.explorer.send;

import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.security.sasl.AuthenticationException;

/** Adds a hint to a connection failure. Hints name options, or configs if a client config file is in use. */
final class Advice {

    private final ClientSecurity security;

    Advice(ClientSecurity security) {
        this.security = security;
    }

    BrokerException notConnected(Throwable failure) {
        return exception(failure, connecting(failure));
    }

    BrokerException noResponse(Throwable failure) {
        if (has(failure, SocketTimeoutException.class)) {
            return exception(failure, "Increase --timeout SECONDS to wait longer.");
        }
        boolean mayNeedSasl = has(failure, EOFException.class) && security.credentials == null;
        String enableSasl = either("add --sasl MECHANISM", "set security.protocol to SASL_SSL or SASL_PLAINTEXT");
        return exception(failure, mayNeedSasl ? "If the listener requires authentication, " + enableSasl + "." : "");
    }

    private static BrokerException exception(Throwable failure, String advice) {
        String reason = String.valueOf(failure.getMessage());
        String end = advice.isEmpty() || reason.endsWith(".") ? "" : ".";
        return new BrokerException((reason + end + " " + advice).strip(), failure);
    }

    private String connecting(Throwable failure) {
        if (has(failure, SocketTimeoutException.class)) {
            return "Check the port, or increase --timeout SECONDS.";
        }
        if (has(failure, ConnectException.class)) {
            return "Check the port, and that the broker is running.";
        }
        if (has(failure, UnknownHostException.class)) {
            return "Check the host name.";
        }
        if (has(failure, AuthenticationException.class)) {
            return security.credentials != null && security.credentials.mechanism() == SaslMechanism.OAUTHBEARER
                    ? "Check --sasl and the token, which may have expired."
                    : "Check " + either("--sasl, --user", "sasl.mechanism, the user name") + " and the password.";
        }
        return has(failure, SSLException.class) ? tls(failure) : "";
    }

    private String tls(Throwable failure) {
        if (security.tls == null) {
            return either("Add --tls.", "Set security.protocol to SSL or SASL_SSL.");
        }
        // A CA with the trusted one's name but another key fails validation, not path building.
        if (has(failure, CertPathBuilderException.class) || isUntrusted(failure)) {
            return "Set the trusted certificates with "
                    + either("--truststore FILE.", "ssl.truststore.location or ssl.ca.location.");
        }
        if (has(failure, CertificateException.class)) {
            return "Check the host name, and the validity period of the broker's certificate.";
        }
        if (has(failure, SSLHandshakeException.class) && !has(failure, EOFException.class)) {
            return clientCertificate() + either("", " Also check ssl.enabled.protocols and ssl.cipher.suites.");
        }
        String setPlaintext = "set security.protocol to PLAINTEXT or SASL_PLAINTEXT.";
        // A plaintext listener resets the connection, and so does one that rejects the client certificate.
        if (has(failure, SocketException.class)) {
            return clientCertificate() + " If the listener does not use TLS, "
                    + either("omit the TLS options.", setPlaintext);
        }
        return "If it does not, " + either("omit --tls.", setPlaintext);
    }

    private String clientCertificate() {
        return security.hasKey
                ? "Check the validity period of the client certificate, and that the broker trusts it."
                : "If the listener requires a client certificate (mutual TLS), "
                        + either("add --keystore FILE.", "set ssl.keystore.location.");
    }

    private String either(String withOptions, String withConfigs) {
        return security.hasFile ? withConfigs : withOptions;
    }

    private static boolean isUntrusted(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .anyMatch(cause -> cause instanceof CertPathValidatorException invalid
                        && invalid.getReason() != BasicReason.EXPIRED
                        && invalid.getReason() != BasicReason.NOT_YET_VALID);
    }

    private static boolean has(Throwable failure, Class<? extends Throwable> type) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .anyMatch(type::isInstance);
    }
}
