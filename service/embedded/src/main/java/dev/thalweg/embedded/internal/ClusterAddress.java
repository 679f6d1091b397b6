package dev.thalweg.embedded.internal;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * Where an instance of an application listens for the others.
 *
 * @param host null for the address from which this machine reaches the database, or for that of its name if a proxy
 *             on this machine leads there
 * @param port 0 for the usual one if that is free, and otherwise any
 */
public record ClusterAddress(@Nullable String host, int port) {
    /** The artifact with the cluster. */
    public static final String ARTIFACT = "dev.thalweg:thalweg-service-cluster";
    /** One of its classes. */
    public static final String CLASS = "dev.thalweg.service.internal.cluster.ServiceCluster";

    public ClusterAddress {
        if (host != null && host.isBlank()) {
            throw new IllegalArgumentException("the host of the cluster must not be empty");
        }
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("the port of the cluster must be from 0 to 65535, was " + port);
        }
    }

    /** Returns the address of the host. Blocks. */
    InetAddress resolve(DataSource database) throws IOException {
        InetAddress address = host == null ? towards(database) : InetAddress.getByName(host);
        if (address.isAnyLocalAddress() || address.getHostAddress().contains("%")) {
            throw new IOException("the host of the cluster must be one address that the other instances can reach,"
                    + " without a zone, was " + address.getHostAddress());
        }
        return address;
    }

    /* Connecting a datagram socket selects a route, and sends nothing. */
    private static InetAddress towards(DataSource database) throws IOException {
        try (Connection connection = database.getConnection(); DatagramSocket socket = new DatagramSocket()) {
            Properties url = Driver.parseURL(connection.getMetaData().getURL(), null);
            if (url == null) {
                throw new SQLException("the URL of the database names no server");
            }
            socket.connect(new InetSocketAddress(first(url, PGProperty.PG_HOST),
                    Integer.parseInt(first(url, PGProperty.PG_PORT))));
            InetAddress route = InetAddress.getByAddress(socket.getLocalAddress().getAddress());
            return route.isLoopbackAddress() && isElsewhere(connection) ? ofMachine(route) : route;
        } catch (SQLException | IOException e) {
            throw new IOException("the host of the cluster must be set, because the address of this machine is"
                    + " unknown: " + e.getMessage(), e);
        }
    }

    /* Whether the server sees a connection from another machine, as it does behind a proxy on this one. */
    private static boolean isElsewhere(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT NOT (inet_client_addr() << '127.0.0.0/8' OR inet_client_addr() = '::1')")) {
            return row.next() && row.getBoolean(1);
        }
    }

    /* In a container, the host's name has the address at which other containers reach it. */
    private static InetAddress ofMachine(InetAddress route) {
        try {
            return InetAddress.getByAddress(InetAddress.getLocalHost().getAddress());
        } catch (UnknownHostException e) {
            // Enough for a single instance. A second one is told to set its host.
            return route;
        }
    }

    private static String first(Properties url, PGProperty list) {
        return url.getProperty(list.getName()).split(",", 2)[0];
    }
}
