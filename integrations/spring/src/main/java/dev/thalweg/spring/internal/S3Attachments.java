package dev.thalweg.spring.internal;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.s3.S3AttachmentStore;
import dev.thalweg.s3.internal.S3Settings;
import dev.thalweg.server.storage.AttachmentStore;
import dev.thalweg.spring.EmbeddedServiceCustomizer;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import software.amazon.awssdk.services.s3.S3Client;

/** Gives the embedded service the bucket that the properties name. */
final class S3Attachments implements EmbeddedServiceCustomizer, AutoCloseable {
    private static final String NAME = "thalweg.embedded.s3";

    private final ThalwegProperties properties;
    private final ApplicationContext context;
    private Runnable closing = () -> {};

    S3Attachments(ThalwegProperties properties, ApplicationContext context) {
        this.properties = properties;
        this.context = context;
    }

    @Override
    public void customize(EmbeddedService.Builder builder) {
        ThalwegProperties.S3 s3 = properties.embedded().s3();
        // Tests in memory have the properties of production, but must not use its bucket.
        if (s3.bucket().isEmpty() || properties.embedded().inMemory() || !properties.url().isEmpty()) {
            return;
        }
        if (properties.embedded().database().url().isEmpty()) {
            throw new SetupException(NAME + ".bucket is set, but the documents are not in PostgreSQL.",
                    "Set thalweg.embedded.database.url, or give the bucket an empty value in this profile.");
        }
        if (!ClassUtils.isPresent("dev.thalweg.s3.S3AttachmentStore", context.getClassLoader())) {
            throw new SetupException(NAME + ".bucket is set, but the library for S3 is missing.",
                    "Add dev.thalweg:thalweg-s3 to the dependencies of the application.");
        }
        ThalwegProperties.requireResolved("embedded.s3.access-key", s3.accessKey());
        ThalwegProperties.requireResolved("embedded.s3.secret-key", s3.secretKey());
        if (context.getEnvironment().getProperty(NAME + ".deletion-delay", "").matches("\\d+M")) {
            throw new SetupException(NAME + ".deletion-delay has no unit for months.", "Use days, such as 90d.");
        }
        try {
            builder.attachments(new Sdk().store(s3), s3.deletionDelay());
        } catch (IllegalArgumentException e) {
            throw new SetupException("A property of " + NAME + " is invalid: " + e.getMessage(),
                    "Set it to another value.", e);
        }
    }

    /* Loaded only if the application has the SDK. */
    private final class Sdk {
        AttachmentStore store(ThalwegProperties.S3 s3) {
            boolean own = !(s3.endpoint() + s3.region() + s3.accessKey() + s3.secretKey()).isEmpty();
            S3Client client = own ? null : context.getBeanProvider(S3Client.class).getIfAvailable();
            if (client == null) {
                client = new S3Settings(s3.endpoint(), s3.region(), s3.accessKey(), s3.secretKey()).client();
                closing = client::close;
            }
            return new S3AttachmentStore(client, s3.bucket(), s3.prefix());
        }
    }

    @Override
    public void close() {
        closing.run();
    }
}
