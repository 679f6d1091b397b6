package dev.thalweg.service.internal.cluster;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/**
 * A host and a port. As a text, it is the name of a node in the database, in Pekko and in messages.
 *
 * @param host a name or an address; one of IPv6 gets brackets
 * @param port from 1 to 65535
 */
public record NodeAddress(String host, int port) {
    private static final int MAX_PORT = 65_535;
    private static final Pattern PORT = Pattern.compile("\\d{1,5}");

    public NodeAddress {
        host = host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
    }

    /** Reads the name of a node. */
    public static NodeAddress parse(String text) {
        return parse("The name of a node", text);
    }

    /**
     * Reads {@code HOST:PORT}. The brackets of an IPv6 address are optional, because Kubernetes cannot add them.
     *
     * @param option for the error message
     * @throws IllegalArgumentException if the text is invalid
     */
    public static NodeAddress parse(String option, String text) {
        int colon = text.lastIndexOf(':');
        String port = text.substring(colon + 1);
        if (colon < 1 || !PORT.matcher(port).matches() || Integer.parseInt(port) > MAX_PORT
                || Integer.parseInt(port) == 0) {
            throw new IllegalArgumentException(option + " must be HOST:PORT, was '" + text + "'");
        }
        return new NodeAddress(text.substring(0, colon), Integer.parseInt(port));
    }

    /**
     * Returns the address of the host. Can block.
     *
     * @param option for the error message
     * @throws IllegalArgumentException if the host is unknown
     */
    public InetAddress resolve(String option) {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(option + " must be an address of this machine, was '" + this + "'", e);
        }
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
