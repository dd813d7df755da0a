package dev.longboat.mesh;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// A broker that a test plays packet by packet, on a free port of the loopback. Confined to the
/// test's thread.
final class ScriptedBroker implements AutoCloseable {
    static final int CONNECT = 1;
    static final int SUBSCRIBE = 8;

    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private Socket connection = new Socket();

    ScriptedBroker() throws IOException {}

    BrokerOptions options() {
        return new BrokerOptions("127.0.0.1", listener.getLocalPort(), "longboat", Optional.empty(), Optional.empty());
    }

    /// Waits for the next connection, and returns the body of its CONNECT.
    byte[] accept() throws IOException {
        Socket next = listener.accept();
        connection.close();
        connection = next;
        return await(CONNECT);
    }

    /// Accepts the CONNECT, grants all subscriptions with a QoS, and returns the SUBSCRIBE.
    byte[] admit(int qos) throws IOException {
        send(0x20, 0, 0, 0);
        byte[] body = await(SUBSCRIBE);
        send(0x90, body[0], body[1], 0, qos, qos, qos, qos);
        return body;
    }

    /// Returns the body of the next packet of a type, and answers none before it.
    byte[] await(int type) throws IOException {
        InputStream in = connection.getInputStream();
        for (int first = in.read(); first >= 0; first = in.read()) {
            byte[] body = body(in);
            if (first >> 4 == type) {
                return body;
            }
        }
        throw new IOException("the site has hung up");
    }

    /// Reads the rest of a packet after its first byte.
    static byte[] body(InputStream in) throws IOException {
        int length = 0;
        int digit = 0x80;
        for (int shift = 0; digit >= 0x80; shift += 7) {
            digit = Math.max(0, in.read());
            length |= (digit & 0x7f) << shift;
        }
        return in.readNBytes(length);
    }

    /// Sends a packet of less than 128 bytes.
    void send(int first, int... body) throws IOException {
        ByteArrayOutputStream packet = new ByteArrayOutputStream();
        packet.write(first);
        packet.write(body.length);
        for (int next : body) {
            packet.write(next);
        }
        packet.writeTo(connection.getOutputStream());
    }

    /// Delivers one byte with QoS 0.
    void publish(String topic) throws IOException {
        send(0x30, ("\0" + (char) topic.length() + topic + "\0x").chars().toArray());
    }

    static String text(byte[] body) {
        return new String(body, StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        connection.close();
        listener.close();
    }
}
