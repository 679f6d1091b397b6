package org.example.releases;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Runs instances of three releases of an application for {@code SpringReleasesIT}. They share one process, so that Java
 * and Spring's classes start only once. Each line of the input is {@code RELEASE PORT CLUSTER_PORT}, and replaces the
 * instance with this port.
 */
public final class Deployment {
    private static final List<Class<?>> RELEASES = List.of(First.class, Second.class, Third.class);

    private Deployment() {}

    /** @param settings those of all instances */
    public static void run(String[] settings) throws IOException {
        run(Requests.class, RELEASES, settings);
    }

    /** Does the same for another application, which has some beans in all its releases. */
    public static void run(Class<?> shared, List<Class<?>> releases, String[] settings) throws IOException {
        Map<String, ConfigurableApplicationContext> instances = new HashMap<>();
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ");
            ConfigurableApplicationContext previous = instances.get(words[1]);
            if (previous != null) {
                previous.close();
            }
            instances.put(words[1], new SpringApplication(shared, releases.get(Integer.parseInt(words[0]) - 1))
                    .run(Stream.concat(Stream.of(settings),
                            Stream.of("--server.port=" + words[1], "--thalweg.embedded.cluster.port=" + words[2]))
                            .toArray(String[]::new)));
            System.out.println("Deployed " + line);
        }
    }
}
