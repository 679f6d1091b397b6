package dev.thalweg.s3;

import dev.thalweg.platform.internal.Throwables;
import dev.thalweg.server.storage.AttachmentStore;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkServiceClientConfiguration;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ServiceClientConfiguration;
import software.amazon.awssdk.services.s3.model.CopyObjectResult;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Stores attachments below a prefix of an S3 bucket. It needs the permissions {@code s3:GetObject}, {@code s3:PutObject}
 * and {@code s3:DeleteObject} below the prefix, and {@code s3:ListBucket}. To {@linkplain #erase erase} versions, it
 * also needs {@code s3:DeleteObjectVersion} and {@code s3:ListBucketVersions}. Thread-safe.
 *
 * <p>If an erasure cannot delete the versions, the service reports that in the {@code retainedAttachments} of the
 * result, in the log with each key, and for an hour in its health. Within the deletion delay, repeating the erasure
 * tries again. Bytes that wait for their deletion do not count towards quotas.
 */
/*
 * All requests are idempotent, so the client may repeat them. Keys are deleted one by one, because DeleteObjects needs a
 * checksum on whose algorithm the SDK and other servers than Amazon's disagree.
 *
 * Uploads have the header Content-MD5. Only the error NoSuchKey means that bytes are missing. A copy counts only if the
 * body of the response confirms it; if the bucket refuses it, the service reads and writes the bytes.
 */
public final class S3AttachmentStore implements AttachmentStore {
    private static final String TYPE = "application/octet-stream";
    private static final int MAX_PREFIX = 900;
    private static final Pattern SEGMENT = Pattern.compile("[\\w-][\\w.=-]*");

    private final S3Client client;
    private final String bucket;
    private final String prefix;
    /* The service reserves no memory for the bytes of a copy, so only one at a time passes through this process. */
    private final Semaphore transfers = new Semaphore(1, true);

    /**
     * Creates a store. This sends no request.
     *
     * @param client decides on credentials, retries and encryption. The caller closes it after the service
     * @param bucket the name of an existing bucket
     * @param prefix a path that no other database uses, such as {@code thalweg/production}; the final slash is optional
     * @throws IllegalArgumentException if the name or the prefix is invalid
     */
    public S3AttachmentStore(S3Client client, String bucket, String prefix) {
        this.client = Objects.requireNonNull(client, "client");
        if (!bucket.matches("[\\w.-]{3,255}|arn:\\S+")) {
            throw new IllegalArgumentException("the bucket must be a name such as acme-files, was '" + bucket + "'");
        }
        String path = prefix.replaceFirst("/$", "");
        if (path.length() > MAX_PREFIX || !Stream.of(path.split("/", -1)).allMatch(SEGMENT.asMatchPredicate())) {
            throw new IllegalArgumentException("the prefix must be a path such as thalweg/production, of at most "
                    + MAX_PREFIX + " letters, digits and characters of _-.=/, was '" + prefix + "'");
        }
        this.bucket = bucket;
        this.prefix = path + "/";
    }

    @Override
    public void put(String key, byte[] bytes) throws IOException {
        try {
            // The server compares the checksum. Unlike fromBytes, this body does not copy the bytes.
            client.putObject(
                    request -> request.bucket(bucket).key(prefix + key).contentMD5(Md5Utils.md5AsBase64(bytes))
                            .overrideConfiguration(call -> call.addPlugin(S3AttachmentStore::omitTrailer)),
                    RequestBody.fromContentProvider(() -> new ByteArrayInputStream(bytes), bytes.length, TYPE));
        } catch (SdkException | UncheckedIOException e) {
            throw failed(e);
        }
    }

    /*
     * By default, the SDK adds a second checksum in a trailer, which other servers than Amazon's can misread. SeaweedFS 4.18
     * answers InvalidDigest to a correct upload if the trailer's signature arrives later than its checksum.
     */
    private static void omitTrailer(SdkServiceClientConfiguration.Builder configuration) {
        try {
            if (configuration instanceof S3ServiceClientConfiguration.Builder s3) {
                s3.requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED);
            }
        } catch (LinkageError ignored) {
            // The application has an SDK before 2.30, which has no such setting and adds no trailer.
        }
    }

    @Override
    public @Nullable InputStream open(String key) throws IOException {
        try {
            // Within the call, the client's timeouts and retries also cover the body.
            return client.getObject(request -> request.bucket(bucket).key(prefix + key), S3AttachmentStore::body);
        } catch (NoSuchKeyException e) {
            // Not each 404: a missing bucket, or a proxy, says nothing about the key.
            return null;
        } catch (SdkException | UncheckedIOException e) {
            throw failed(e);
        }
    }

    /* The JDK's client can end a body without an error when its connection is lost. */
    private static InputStream body(GetObjectResponse response, InputStream input) {
        try {
            if (response.contentLength() == null) {
                return new ByteArrayInputStream(input.readAllBytes());
            }
            byte[] bytes = new byte[Math.toIntExact(response.contentLength())];
            new DataInputStream(input).readFully(bytes);
            return new ByteArrayInputStream(bytes);
        } catch (IOException e) {
            throw RetryableException.create("the response is incomplete", e);
        }
    }

    @Override
    public boolean copy(String source, String target) throws IOException {
        try {
            CopyObjectResult result = client.copyObject(request -> request.sourceBucket(bucket)
                    .sourceKey(prefix + source).destinationBucket(bucket).destinationKey(prefix + target))
                    .copyObjectResult();
            // S3 sends the status 200 before it copies. Only the body confirms the copy.
            if (result == null || result.eTag() == null) {
                throw new IOException("S3 has not confirmed a copy");
            }
            return true;
        } catch (S3Exception e) {
            // Copying an object with tags needs further permissions. Servers also differ in their errors for a missing source.
            if (isRefusal(e)) {
                return transfer(source, target);
            }
            throw failed(e);
        } catch (SdkException | UncheckedIOException e) {
            throw failed(e);
        }
    }

    /* Whether the same request would fail again. */
    private static boolean isRefusal(S3Exception failure) {
        int status = failure.statusCode();
        return status == 501 || status / 100 == 4 && status != 408 && status != 429;
    }

    private boolean transfer(String source, String target) throws IOException {
        try {
            transfers.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("a copy was interrupted", e);
        }
        try (InputStream input = open(source)) {
            if (input != null) {
                put(target, input.readAllBytes());
            }
            return input != null;
        } finally {
            transfers.release();
        }
    }

    @Override
    public void delete(String key) throws IOException {
        var _ = deleteCurrent(key);
    }

    /* Returns whether the bucket has versions, and so has only added a delete marker. */
    private boolean deleteCurrent(String key) throws IOException {
        try {
            DeleteObjectResponse response = client.deleteObject(request -> request.bucket(bucket).key(prefix + key));
            return Boolean.TRUE.equals(response.deleteMarker()) || response.versionId() != null;
        } catch (NoSuchKeyException e) {
            // Amazon's service reports success instead.
            return false;
        } catch (SdkException | UncheckedIOException e) {
            throw failed(e);
        }
    }

    @Override
    public boolean erase(String key) throws IOException {
        try {
            for (String version : deleteCurrent(key) ? versions(prefix + key) : List.<String>of()) {
                client.deleteObject(request -> request.bucket(bucket).key(prefix + key).versionId(version));
            }
            return true;
        } catch (S3Exception e) {
            if (isRefusal(e)) {
                return false;
            }
            throw failed(e);
        } catch (SdkException | UncheckedIOException e) {
            throw failed(e);
        }
    }

    /* Delete markers come last: without its marker, a version that cannot be deleted would be the object again. */
    private List<String> versions(String path) {
        List<String> versions = new ArrayList<>();
        List<String> markers = new ArrayList<>();
        for (ListObjectVersionsResponse page : client
                .listObjectVersionsPaginator(request -> request.bucket(bucket).prefix(path))) {
            page.versions().stream().filter(each -> each.key().equals(path))
                    .forEach(each -> versions.add(each.versionId()));
            page.deleteMarkers().stream().filter(each -> each.key().equals(path))
                    .forEach(each -> markers.add(each.versionId()));
        }
        versions.addAll(markers);
        return versions;
    }

    @Override
    public List<String> list(String after) throws IOException {
        try {
            // Longer prefixes can belong to other databases. A page that has only these is not the end.
            for (ListObjectsV2Response page : client.listObjectsV2Paginator(request -> request.bucket(bucket)
                    .prefix(prefix).delimiter("/").startAfter(after.isEmpty() ? null : prefix + after))) {
                List<String> keys = page.contents().stream().map(object -> object.key().substring(prefix.length()))
                        .filter(key -> !key.isEmpty()).toList();
                if (!keys.isEmpty()) {
                    return keys;
                }
            }
            return List.of();
        } catch (SdkException | UncheckedIOException e) {
            throw failed(e);
        }
    }

    /* The messages of the SDK name hosts, accounts and roles. */
    private static IOException failed(RuntimeException failure) {
        if (failure instanceof S3Exception refusal) {
            String code = refusal.awsErrorDetails() == null ? null : refusal.awsErrorDetails().errorCode();
            return new IOException("S3 has answered " + refusal.statusCode() + (code == null ? "" : " " + code),
                    failure);
        }
        for (Throwable cause : Throwables.causes(failure)) {
            if (cause instanceof IOException || cause instanceof ApiCallTimeoutException) {
                return new IOException("the connection to S3 has failed (" + cause.getClass().getSimpleName() + ")",
                        failure);
            }
        }
        return new IOException("the S3 client has failed, for example because it has no credentials; see the log",
                failure);
    }
}
