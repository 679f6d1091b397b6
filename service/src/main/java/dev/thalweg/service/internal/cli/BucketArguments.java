package dev.thalweg.service.internal.cli;

import dev.thalweg.s3.S3AttachmentStore;
import dev.thalweg.s3.internal.S3Settings;
import dev.thalweg.server.storage.AttachmentStore;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the bucket of attachments, which the service and the commands on stored documents share. */
final class BucketArguments {
    @Option(names = "--s3-bucket", paramLabel = "NAME", description = "S3 bucket for the attachments of a PostgreSQL database.")
    private String bucket = "";

    @Option(names = "--s3-prefix", paramLabel = "PATH", description = "Path in that bucket that only this database uses, such as thalweg/production.")
    private String prefix = "";

    @Option(names = "--s3-region", paramLabel = "NAME", description = "Region of the bucket, such as eu-central-1.")
    private String region = "";

    @Option(names = "--s3-endpoint", paramLabel = "URL", description = "Address of another S3 server than Amazon's.")
    private String endpoint = "";

    /**
     * Returns the bucket, or null if there is none. Its client lasts until the process ends.
     *
     * @throws IllegalArgumentException if an option is invalid
     */
    @Nullable
    AttachmentStore store(Map<String, String> environment) {
        if ((bucket + prefix + region + endpoint).isEmpty()) {
            return null;
        }
        if (bucket.isEmpty() || prefix.isEmpty()) {
            throw new IllegalArgumentException("Attachments in S3 need both --s3-bucket and --s3-prefix");
        }
        try {
            S3Settings settings = new S3Settings(endpoint, region,
                    environment.getOrDefault("THALWEG_S3_ACCESS_KEY", ""),
                    environment.getOrDefault("THALWEG_S3_SECRET_KEY", ""));
            return new S3AttachmentStore(settings.client(), bucket, prefix);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("A setting for S3 is invalid: " + e.getMessage(), e);
        }
    }
}
