package dev.thalweg.service.internal.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.ProtocolException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Addresses are only compared, never connected to. Names are resolved by the test. */
class TargetPolicyTest {
    private static TargetPolicy policy(String... addresses) {
        return new TargetPolicy(false, host -> {
            InetAddress[] all = new InetAddress[addresses.length];
            for (int i = 0; i < all.length; i++) {
                all[i] = InetAddress.getByName(addresses[i]);
            }
            return all;
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.8.9.1", "0.0.0.0", "10.1.2.3", "172.16.0.1", "172.31.255.255",
        "192.168.1.1", "169.254.169.254", "100.64.0.1", "198.18.0.1", "192.0.2.1", "224.0.0.1", "239.1.1.1",
        "255.255.255.255", "::1", "::", "::ffff:10.0.0.1", "::10.0.0.1", "64:ff9b::a00:1", "fe80::1", "fc00::1",
        "fd12:3456::1", "fec0::1", "ff02::1", "2002:a00:1::1", "2001:0:1::1", "2001:db8::1"})
    void rejectsAddressesThatAreNotPublic(String address) {
        assertThatThrownBy(() -> policy(address).check("https://hooks.example.org/a"))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("The host 'hooks.example.org' has an address that is not public; the operator can"
                        + " permit that with --webhook-internal");
        assertThatThrownBy(() -> policy("192.0.1.1", address).check("https://hooks.example.org/a"))
                .as("one of several").isInstanceOf(ProtocolException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"9.9.9.9", "172.15.0.1", "172.32.0.1", "100.128.0.1", "223.255.255.1", "2a00:1450::1",
        "2606:4700::1"})
    void permitsPublicAddresses(String address) throws Exception {
        assertThat(policy(address).check("https://hooks.example.org:8443/a?b=c"))
                .isEqualTo(URI.create("https://hooks.example.org:8443/a?b=c"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://hooks.example.org/", "ftp://hooks.example.org/", "https:///a",
        "https://a@b.example/",
        "https://b.example/#a", "hooks.example.org", "https://b.example:0/", "https://b.example:99999/",
        "https://b c/"})
    void rejectsOtherUrls(String url) {
        assertThatThrownBy(() -> policy("9.9.9.9").check(url)).isInstanceOf(ProtocolException.class)
                .hasMessageContaining("url ");
    }

    /** With the resolver of the service; none of these names needs a name server. */
    @ParameterizedTest
    @ValueSource(strings = {"localhost", "127.0.0.1", "127.1", "2130706433", "[::1]", "[::ffff:127.0.0.1]",
        "[::ffff:a00:1]", "[0:0:0:0:0:0:0:0]"})
    void rejectsInternalAddressesInAnyForm(String host) {
        assertThatThrownBy(() -> new TargetPolicy(false, InetAddress::getAllByName).check("https://" + host + "/"))
                .isInstanceOf(ProtocolException.class);
    }

    @Test
    void operatorsCanPermitInternalTargets() throws Exception {
        TargetPolicy policy = new TargetPolicy(true, host -> new InetAddress[] {InetAddress.getLoopbackAddress()});
        assertThat(policy.check("http://build.internal/")).hasHost("build.internal");
    }

    @Test
    void reportsUnknownHosts() {
        TargetPolicy policy = new TargetPolicy(false, host -> {
            throw new UnknownHostException(host);
        });
        assertThatThrownBy(() -> policy.check("https://hooks.example.org/"))
                .hasMessage("The host 'hooks.example.org' is unknown");
    }
}
