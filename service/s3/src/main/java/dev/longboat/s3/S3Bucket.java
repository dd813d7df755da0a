package dev.longboat.s3;

import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.ShutdownLogger;
import dev.longboat.disk.Clock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/// The objects below a prefix of a bucket. It needs four requests: ListObjectsV2, GetObject,
/// PutObject with `If-None-Match`, and DeleteObject. Confined to one thread at a time. Lifetime:
/// owns its clients until closed.
final class S3Bucket implements ObjectStore {
    private static final int NOT_FOUND = 404;
    private static final int PRECONDITION_FAILED = 412;

    private final KnownBucket known;
    private final HttpTransport transport;
    private final AwsKeys keys;
    private final S3Client client;
    private final S3Retries retries;
    private final String bucket;
    private final String prefix;
    private final String place;
    private final System.Logger log;

    /// The outcome of a conditional write.
    private enum Put {
        WRITTEN,
        TAKEN,
        UNSUPPORTED
    }

    private S3Bucket(String bucket, String prefix, AwsSettings settings, S3Timeouts timeouts, System.Logger log) {
        this.bucket = bucket;
        this.prefix = prefix;
        this.log = log;
        place = name(bucket, prefix) + " at "
                + settings.endpoint().map(URI::toString).orElse("AWS");
        known = KnownBucket.at(place);
        retries = new S3Retries(place, known, timeouts, Clock.system(), Thread::sleep, log);
        transport = new HttpTransport(settings, timeouts);
        keys = new AwsKeys(settings, transport, timeouts.stall());
        try {
            AwsCredentialsProvider provider = keys.find();
            AwsCredentialsProvider remembering = () -> known.keys(settings, provider);
            client = builder(settings)
                    .httpClient(transport)
                    .credentialsProvider(remembering)
                    .build();
        } catch (RuntimeException e) {
            keys.close();
            transport.close();
            throw e;
        }
    }

    /// Finds the keys and prepares requests, but sends none.
    ///
    /// @param prefix empty, or ends with a slash
    static ObjectStore open(String bucket, String prefix, S3Options options) throws BucketException {
        return open(bucket, prefix, options, S3Timeouts.DEFAULTS, new ShutdownLogger("dev.longboat.s3"));
    }

    static S3Bucket open(String bucket, String prefix, S3Options options, S3Timeouts timeouts, System.Logger log)
            throws BucketException {
        try {
            return new S3Bucket(bucket, prefix, new AwsSettings(options), timeouts, log);
        } catch (IllegalArgumentException | IllegalStateException | UncheckedIOException | SdkException e) {
            throw new BucketException(name(bucket, prefix) + ": " + e.getMessage(), e, false);
        }
    }

    /// Other services than AWS often have no DNS name for each bucket, and do not know the SDK's
    /// checksums in chunked bodies. `Content-MD5` protects an upload everywhere.
    private static S3ClientBuilder builder(AwsSettings settings) {
        Optional<URI> endpoint = settings.endpoint();
        S3ClientBuilder client = settings.configured(S3Client.builder())
                .forcePathStyle(endpoint.isPresent())
                .crossRegionAccessEnabled(endpoint.isEmpty())
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
        endpoint.ifPresent(client::endpointOverride);
        return client;
    }

    @Override
    public SortedMap<String, Long> list(String folder) throws IOException {
        return list(folder, ListObjectsV2Request.builder());
    }

    /// A response has 1,000 objects at most. A failure repeats only its own page.
    private SortedMap<String, Long> list(String folder, ListObjectsV2Request.Builder request) throws IOException {
        String start = prefix + folder + "/";
        request.bucket(bucket).prefix(start);
        SortedMap<String, Long> sizes = new TreeMap<>();
        while (true) {
            ListObjectsV2Response page = retries.send("list " + folder, () -> page(request.build()));
            page.contents().forEach(object -> sizes.put(object.key().substring(start.length()), object.size()));
            String next = page.nextContinuationToken();
            if (next == null || next.isEmpty()) {
                return sizes;
            }
            request.continuationToken(next);
        }
    }

    /// The SDK takes any XML for an empty listing, such as the page of a proxy or a console.
    private ListObjectsV2Response page(ListObjectsV2Request request) {
        ListObjectsV2Response page = client.listObjectsV2(request);
        if (page.name() == null && page.isTruncated() == null && !page.hasContents()) {
            throw new IllegalStateException(
                    "the response is no listing of a bucket; is this the endpoint of the S3 API?");
        }
        return page;
    }

    @Override
    public SortedMap<String, Long> listAfter(String folder, String name) throws IOException {
        return list(folder, ListObjectsV2Request.builder().startAfter(prefix + folder + "/" + name));
    }

    @Override
    public byte[] read(String name) throws IOException {
        return retries.send("read " + name, () -> get(name))
                .orElseThrow(() -> new NoSuchFileException(this + "/" + name));
    }

    private Optional<byte[]> get(String name) {
        try {
            return Optional.of(
                    client.getObjectAsBytes(request -> request.bucket(bucket).key(prefix + name))
                            .asByteArrayUnsafe());
        } catch (NoSuchKeyException _) {
            return Optional.empty();
        }
    }

    /// The name may be taken by this very call, if a response was lost and the request repeated.
    @Override
    public boolean create(String name, byte[] bytes) throws IOException {
        boolean isCreated = retries.send(
                "write " + name,
                () -> known.has(KnownBucket.Conditions.HONOURED)
                        ? putIfAbsent(name, bytes) == Put.WRITTEN || isTakenBy(name, bytes)
                        : createAfterLooking(name, bytes));
        if (isCreated && known.has(KnownBucket.Conditions.UNTESTED)) {
            // The first object tests them by being written twice, which leaves nothing behind. Some
            // services allow one write a second to a name, so this one is retried by itself.
            noteConditions(retries.send("write " + name, () -> putIfAbsent(name, bytes)) == Put.TAKEN);
        }
        return isCreated;
    }

    /// Creates an object at a service that is not known to honour `If-None-Match`.
    private boolean createAfterLooking(String name, byte[] bytes) {
        Optional<byte[]> existing = get(name);
        if (existing.isPresent()) {
            return Arrays.equals(existing.get(), bytes);
        }
        Put first = known.has(KnownBucket.Conditions.MISSING) ? Put.UNSUPPORTED : putIfAbsent(name, bytes);
        switch (first) {
            case TAKEN -> noteConditions(true);
            case WRITTEN -> {}
            case UNSUPPORTED -> {
                put(name, bytes, false);
                noteConditions(false);
            }
        }
        return first != Put.TAKEN || isTakenBy(name, bytes);
    }

    private void noteConditions(boolean areHonoured) {
        if (known.noteConditions(areHonoured) && !areHonoured) {
            log.log(
                    System.Logger.Level.WARNING,
                    place + " does not support conditional writes (If-None-Match),"
                            + " so two writers at once can spoil each other's backups; let only one write there");
        }
    }

    /// If the object has been deleted since its name was found taken, the write is repeated.
    private boolean isTakenBy(String name, byte[] bytes) {
        String why = "the service refuses the name, but has no such object";
        return Arrays.equals(bytes, get(name).orElseThrow(() -> new UncheckedIOException(new IOException(why))));
    }

    private Put putIfAbsent(String name, byte[] bytes) {
        try {
            put(name, bytes, true);
            return Put.WRITTEN;
        } catch (S3Exception e) {
            return switch (e.statusCode()) {
                case PRECONDITION_FAILED -> Put.TAKEN;
                case S3Failure.NOT_IMPLEMENTED -> Put.UNSUPPORTED;
                default -> throw e;
            };
        }
    }

    private void put(String name, byte[] bytes, boolean isConditional) {
        client.putObject(
                request -> request.bucket(bucket)
                        .key(prefix + name)
                        .ifNoneMatch(isConditional ? "*" : null)
                        .contentMD5(Base64.getEncoder().encodeToString(Md5Utils.computeMD5Hash(bytes))),
                RequestBody.fromContentProvider(
                        () -> new ByteArrayInputStream(bytes), bytes.length, "application/octet-stream"));
    }

    @Override
    public void delete(String name) throws IOException {
        retries.send("delete " + name, () -> deleteIfPresent(name));
    }

    /// Google responds with 404 for a missing object, where AWS reports success.
    private boolean deleteIfPresent(String name) {
        try {
            client.deleteObject(request -> request.bucket(bucket).key(prefix + name));
            return true;
        } catch (S3Exception e) {
            if (e.statusCode() != NOT_FOUND
                    || "NoSuchBucket".equals(e.awsErrorDetails().errorCode())) {
                throw e;
            }
            return false;
        }
    }

    private static String name(String bucket, String prefix) {
        String name = BackupLocation.SCHEME + bucket + "/" + prefix;
        return name.substring(0, name.length() - 1);
    }

    @Override
    public String toString() {
        return name(bucket, prefix);
    }

    @Override
    public void close() {
        client.close();
        keys.close();
        transport.close();
    }
}
