package dev.thalweg.s3.internal;

import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.retry.RetryMode;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** How to reach S3. For each empty text, the SDK looks in its usual places, such as the variable {@code AWS_REGION}. */
public record S3Settings(String endpoint, String region, String accessKey, String secretKey) {
    /** @throws IllegalArgumentException if a value is invalid */
    public S3Settings {
        if (!endpoint.isEmpty()
                && !endpoint.matches("https?://([a-zA-Z0-9.-]+|\\[[0-9a-fA-F:]+])(:\\d{1,5})?(/[\\w./-]*)?")) {
            throw new IllegalArgumentException("the endpoint must be a URL such as https://s3.example.org, was '"
                    + endpoint.replaceFirst("[^/]*:[^/].*@", "…@") + "'");
        }
        if (!region.matches("[a-zA-Z0-9-]*")) {
            throw new IllegalArgumentException("the region must be a name such as eu-central-1, was '" + region + "'");
        }
        if (accessKey.isBlank() != secretKey.isBlank()) {
            throw new IllegalArgumentException("the access key and the secret key must be set together");
        }
    }

    /**
     * Returns a new client, which the caller closes.
     *
     * @throws IllegalArgumentException if the SDK finds no region
     */
    public S3Client client() {
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder().connectionTimeout(Duration.ofSeconds(3))
                        .socketTimeout(Duration.ofSeconds(30)))
                .overrideConfiguration(
                        all -> all.retryStrategy(RetryMode.STANDARD).apiCallTimeout(Duration.ofMinutes(2)))
                // Many other servers reject or misread checksums in trailers. The store and the service have their own.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                // After "Expect: 100-continue", the JDK's client loses the body of an error.
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false));
        if (!endpoint.isEmpty()) {
            builder.endpointOverride(URI.create(endpoint)).forcePathStyle(true);
        }
        if (!region.isEmpty()) {
            builder.region(Region.of(region));
        }
        if (!accessKey.isBlank()) {
            builder.credentialsProvider(
                    StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKey, secretKey)));
        }
        try {
            return builder.build();
        } catch (SdkClientException e) {
            throw new IllegalArgumentException((region.isEmpty() ? "the region is not set: " : "") + e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return "S3Settings[endpoint=" + endpoint + ", region=" + region + "]";
    }
}
