package dev.wirecord.net.internal.transport;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** Connects to brokers. */
public final class Dialer {

    private Dialer() {}

    /**
     * Connects to a broker.
     *
     * @param tls what the broker's certificate is checked with, or null to speak without TLS
     */
    public static Transport dial(Endpoint broker, @Nullable SSLContext tls, Deadline deadline) throws IOException {
        Socket socket = connect(broker, deadline);
        try {
            socket.setTcpNoDelay(true);
            return new Transport(socket, tls == null ? socket : secure(socket, broker, tls, deadline));
        } catch (IOException | RuntimeException e) {
            Transport.close(socket);
            throw e;
        }
    }

    /** Tries all addresses of the host: {@code localhost} often has two, and a broker listens on one. */
    private static Socket connect(Endpoint broker, Deadline deadline) throws IOException {
        IOException failure = new IOException(broker + " has no address.");
        for (InetAddress address : addresses(broker)) {
            int millis = deadline.millisLeft(broker);
            Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(address, broker.port()), millis);
                return socket;
            } catch (SocketTimeoutException e) {
                Transport.close(socket);
                throw deadline.isOver(broker);
            } catch (IOException e) {
                Transport.close(socket);
                failure = new IOException("Cannot connect to " + broker + ": " + e.getMessage(), e);
            }
        }
        throw failure;
    }

    private static InetAddress[] addresses(Endpoint broker) throws IOException {
        try {
            return InetAddress.getAllByName(broker.host());
        } catch (UnknownHostException e) {
            throw new IOException("The host of " + broker + " is not known.", e);
        }
    }

    private static Socket secure(Socket socket, Endpoint broker, SSLContext tls, Deadline deadline) throws IOException {
        SSLSocket secured = (SSLSocket) tls.getSocketFactory().createSocket(socket, broker.host(), broker.port(), true);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        secured.setSoTimeout(deadline.millisLeft(broker));
        try {
            secured.startHandshake();
        } catch (SocketTimeoutException e) {
            throw deadline.isOver(broker);
        } catch (IOException e) {
            // What is no TLS ends the connection, or says something that is not understood.
            boolean isForeign = e.getCause() instanceof EOFException || !(e instanceof SSLHandshakeException);
            String hint = isForeign ? " (does the port speak TLS?)" : "";
            throw new SSLException("No TLS with " + broker + ": " + e.getMessage() + hint, e);
        }
        secured.setSoTimeout(0);
        return secured;
    }
}
