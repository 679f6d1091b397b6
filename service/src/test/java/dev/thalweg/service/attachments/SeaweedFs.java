package dev.thalweg.service.attachments;

import static org.awaitility.Awaitility.await;

import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.s3.S3AttachmentStore;
import dev.thalweg.s3.internal.S3Settings;
import dev.thalweg.server.storage.AttachmentStore;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A real S3 server on 127.0.0.1, with one bucket. */
final class SeaweedFs implements AutoCloseable {
    static final String BUCKET = "files";
    static final String SECRET = "secret-of-this-test";
    private static final String REGION = "us-east-1";

    final S3Client client;
    private final ChildProcess process;
    private final String endpoint;

    SeaweedFs(Path folder) throws IOException {
        InstalledProgram.findOptional("weed");
        System.setProperty("aws.disableEc2Metadata", "true");
        Path keys = Files.writeString(folder.resolve("keys.json"), """
                {"identities": [{"name": "test", "credentials": [{"accessKey": "test", "secretKey": "%s"}],
                    "actions": ["Admin", "Read", "List", "Write"]}]}""".formatted(SECRET));
        int port = ChildProcess.freePort();
        List<String> command = new ArrayList<>(List.of("weed", "server", "-dir=" + folder, "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1", "-master.peers=none", "-master.telemetry=false", "-master.volumeSizeLimitMB=64",
                "-volume.max=32", "-s3", "-s3.ip.bind=127.0.0.1", "-s3.port=" + port, "-s3.port.iceberg=0",
                "-s3.config=" + keys, "-s3.port.grpc=" + ChildProcess.freePort()));
        for (String part : List.of("master", "volume", "filer")) {
            command.add("-" + part + ".port=" + ChildProcess.freePort());
            command.add("-" + part + ".port.grpc=" + ChildProcess.freePort());
        }
        endpoint = "http://127.0.0.1:" + port;
        client = client(SECRET);
        process = ProcessCommand.of(command).environment(Map.of("AWS_EC2_METADATA_DISABLED", "true")).folder(folder)
                .limit(Duration.ofMinutes(2)).start();
        try {
            process.awaitPort(port);
            client.createBucket(request -> request.bucket(BUCKET));
            // The first write waits for a volume.
            await().atMost(Duration.ofMinutes(1)).ignoreExceptions()
                    .untilAsserted(() -> store("first").put("key", new byte[100_000]));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    S3Client client(String secret) {
        return new S3Settings(endpoint, REGION, "test", secret).client();
    }

    /** Returns a client with the SDK's own checksums and encodings, as an application has it. */
    S3Client clientOfApplication() {
        return S3Client.builder().endpointOverride(URI.create(endpoint)).forcePathStyle(true).region(Region.of(REGION))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("test", SECRET)))
                .build();
    }

    AttachmentStore store(String prefix) {
        return new S3AttachmentStore(client, BUCKET, prefix);
    }

    /** Returns the variables for the production jar. */
    Map<String, String> environment(String prefix) {
        return Map.of("THALWEG_DATABASE_USER", "postgres", "THALWEG_S3_BUCKET", BUCKET, "THALWEG_S3_PREFIX", prefix,
                "THALWEG_S3_ENDPOINT", endpoint, "THALWEG_S3_REGION", REGION, "THALWEG_S3_ACCESS_KEY", "test",
                "THALWEG_S3_SECRET_KEY", SECRET, "AWS_EC2_METADATA_DISABLED", "true");
    }

    @Override
    public void close() {
        client.close();
        process.kill();
        process.close();
    }
}
