package dev.thalweg.server.internal.cli;

import dev.thalweg.server.auth.Tenants;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Messages at startup that tell the operator who can use the service. */
final class Notices {
    private Notices() {}

    /**
     * Returns the messages for a configuration.
     *
     * @param remote whether other machines can reach the service
     * @param demo whether the demo issues tokens that are signed with a secret key
     * @param restricted whether only pages of some origins can use the service
     */
    static List<String> of(String host, boolean remote, Map<String, List<String>> keys, boolean demo,
            boolean restricted) {
        List<String> notices = new ArrayList<>();
        String reach = remote ? "Everyone who can reach " + host : "Every program and user on this machine";
        if (remote && keys.getOrDefault(Tenants.DEVELOPMENT_TENANT, List.of()).contains(Tenants.DEVELOPMENT_KEY)) {
            notices.add("Everyone who can reach " + host
                    + " can use this service, because its key is public. Configure tenants with --tenant ID:KEY.");
        }
        if (demo) {
            notices.add(reach + " can read and change all documents of tenant '" + keys.keySet().iterator().next()
                    + "', because --demo issues tokens to everyone.");
        }
        if (!restricted) {
            notices.add(
                    "Pages of every web site can use this service from a visitor's browser, which embedding requires."
                            + " Restrict them with --origin URL.");
        }
        return notices;
    }
}
