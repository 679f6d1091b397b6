package dev.thalweg.service.internal.webhooks;

import dev.thalweg.json.ProtocolException;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides where webhooks may connect to. Tenants choose the URLs, so that they could reach the operator's network
 * otherwise. Blocks.
 */
final class TargetPolicy {
    private static final int MAX_URL = 2000;
    private static final String UNLESS = "; the operator can permit that with --webhook-internal";
    /* The IANA IPv4 Special-Purpose Address Registry, and multicast. */
    private static final List<IpSubnetFilterRule> SPECIAL_IPV4 = rules("0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10",
            "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.0.0.0/24", "192.0.2.0/24", "192.31.196.0/24",
            "192.52.193.0/24", "192.88.99.0/24", "192.168.0.0/16", "192.175.48.0/24", "198.18.0.0/15",
            "198.51.100.0/24", "203.0.113.0/24", "224.0.0.0/3");
    /* Global unicast addresses are assigned from this block. */
    private static final List<IpSubnetFilterRule> GLOBAL_IPV6 = rules("2000::/3");
    /* Parts of it that contain IPv4 addresses or have special purposes. */
    private static final List<IpSubnetFilterRule> SPECIAL_IPV6 = rules("2001::/23", "2001:db8::/32", "2002::/16",
            "2620:4f:8000::/48", "3fff::/20");

    private final boolean internal;
    private final Resolver resolver;

    /** Finds the addresses of a host. */
    @FunctionalInterface
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    /** @param internal whether unencrypted connections and all addresses are permitted */
    TargetPolicy(boolean internal, Resolver resolver) {
        this.internal = internal;
        this.resolver = resolver;
    }

    private static List<IpSubnetFilterRule> rules(String... blocks) {
        return Stream.of(blocks).map(block -> new IpSubnetFilterRule(block, IpFilterRuleType.REJECT)).toList();
    }

    /** Returns a URL that a tenant has chosen, or throws with the reason why it is not permitted. */
    URI check(String text) throws ProtocolException {
        URI url;
        try {
            url = new URI(text);
        } catch (URISyntaxException e) {
            throw new ProtocolException("url is invalid: " + e.getMessage());
        }
        boolean https = "https".equalsIgnoreCase(url.getScheme());
        if (!https && !(internal && "http".equalsIgnoreCase(url.getScheme()))) {
            throw new ProtocolException("url must begin with https://, was '" + text + "'"
                    + ("http".equalsIgnoreCase(url.getScheme()) ? UNLESS : ""));
        }
        if (url.getHost() == null || url.getRawUserInfo() != null || url.getRawFragment() != null
                || text.length() > MAX_URL || url.getPort() == 0 || url.getPort() > 65_535) {
            throw new ProtocolException("url must have a host, no user, no '#', and at most " + MAX_URL
                    + " characters, was '" + text + "'");
        }
        try {
            var _ = addresses(url);
        } catch (UnknownHostException e) {
            throw new ProtocolException(String.valueOf(e.getMessage()));
        }
        return url;
    }

    /**
     * Returns the addresses of a URL. The caller must connect to one of them, and not resolve the name again.
     *
     * @throws UnknownHostException if there are none, or if one of them is not permitted
     */
    List<InetAddress> addresses(URI url) throws UnknownHostException {
        String host = url.getHost();
        InetAddress[] all;
        try {
            all = resolver.resolve(host.startsWith("[") ? host.substring(1, host.length() - 1) : host);
        } catch (UnknownHostException e) {
            throw new UnknownHostException("The host '" + host + "' is unknown");
        }
        for (InetAddress address : all) {
            if (!internal && !isPublic(address)) {
                // Without the address: it would tell tenants about the operator's network.
                throw new UnknownHostException("The host '" + host + "' has an address that is not public" + UNLESS);
            }
        }
        return List.of(all);
    }

    /** Returns whether an address belongs to the public internet. */
    static boolean isPublic(InetAddress address) {
        InetSocketAddress socket = new InetSocketAddress(address, 0);
        return address instanceof Inet4Address ? !matches(SPECIAL_IPV4, socket)
                : matches(GLOBAL_IPV6, socket) && !matches(SPECIAL_IPV6, socket);
    }

    private static boolean matches(List<IpSubnetFilterRule> rules, InetSocketAddress address) {
        return rules.stream().anyMatch(rule -> rule.matches(address));
    }
}
