package dev.longboat.engine.internal.wire;

import dev.longboat.api.Commit;
import dev.longboat.api.CompressionException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.OperationResult;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Value;
import dev.longboat.disk.Packer;
import dev.longboat.disk.Unpacker;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.Stalls;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/// Packs the leader's commits and refusals, and unpacks them at the node that has asked. Values do
/// not travel, because that node has them too. `docs/formats/node.md` has the bytes. Immutable;
/// holds no state.
public final class ResultCodec {
    private enum Result {
        PUT,
        DELETE,
        REMOVED,
        GRANT,
        REVOKE,
        GET,
        RANGE,
        COUNT,
        NESTED,
        INCREMENT
    }

    private enum Refusal {
        INVALID,
        REVISION,
        EXHAUSTED,
        CORRUPTION,
        COMPRESSION,
        UNKNOWN,
        PREFIX_TRIMMED
    }

    private ResultCodec() {}

    public static void pack(Commit commit, Packer target) {
        target.put(commit.storeRevision()).put(commit.changed()).put(commit.succeeded());
        target.put(commit.results(), result -> pack(result, target));
    }

    /// Reads the result of a transaction.
    ///
    /// @param values finds the value of a version
    public static Commit commit(Unpacker source, Function<KeyVersion, Value> values) {
        return new Commit(source.u64(), source.flag(), source.flag(), source.list(() -> result(source, values)));
    }

    private static void pack(OperationResult result, Packer target) {
        switch (result) {
            case OperationResult.Put(var written, var previous, var _) ->
                pack(previous.stream().toList(), pack(written, target.put(Result.PUT)));
            case OperationResult.Delete(var _, var previous) -> pack(previous, target.put(Result.DELETE));
            case OperationResult.Removed(var previous, long keys) ->
                pack(previous, target.put(Result.REMOVED)).put(keys);
            case OperationResult.Grant(var lease) -> pack(lease, target.put(Result.GRANT));
            case OperationResult.Revoke(var previous, boolean ended) ->
                pack(previous, target.put(Result.REVOKE)).put(ended);
            case OperationResult.Get(var found) -> pack(found.stream().toList(), target.put(Result.GET));
            case OperationResult.Range(var pairs, boolean more) ->
                pack(pairs, target.put(Result.RANGE)).put(more);
            case OperationResult.Increment(var written, long sum) ->
                pack(written, target.put(Result.INCREMENT)).put(sum);
            case OperationResult.Count(long keys) -> target.put(Result.COUNT).put(keys);
            case OperationResult.Nested(boolean succeeded, var results) ->
                target.put(Result.NESTED).put(succeeded).put(results, each -> pack(each, target));
        }
    }

    private static OperationResult result(Unpacker source, Function<KeyVersion, Value> values) {
        return switch (source.oneOf(Result.values())) {
            case PUT ->
                new OperationResult.Put(
                        version(source), pairs(source, values).stream().findFirst());
            case DELETE -> new OperationResult.Delete(pairs(source, values));
            case REMOVED -> new OperationResult.Removed(pairs(source, values), source.u64());
            case GRANT -> new OperationResult.Grant(lease(source));
            case REVOKE -> new OperationResult.Revoke(pairs(source, values), source.flag());
            case GET -> new OperationResult.Get(pairs(source, values).stream().findFirst());
            case RANGE -> new OperationResult.Range(pairs(source, values), source.flag());
            case INCREMENT -> new OperationResult.Increment(version(source), source.u64());
            case COUNT -> new OperationResult.Count(source.u64());
            case NESTED -> new OperationResult.Nested(source.flag(), source.list(() -> result(source, values)));
        };
    }

    private static Packer pack(List<KeyValue> pairs, Packer target) {
        return target.put(pairs, pair -> pack(pair.version(), target));
    }

    private static List<KeyValue> pairs(Unpacker source, Function<KeyVersion, Value> values) {
        return source.list(() -> {
            KeyVersion version = version(source);
            return new KeyValue(version, values.apply(version));
        });
    }

    private static Packer pack(KeyVersion version, Packer target) {
        target.put(version.key().stored()).put(version.revision()).put(version.subRevision());
        target.put(version.createRevision()).put(version.version()).put(version.ordinal());
        return target.put(version.stampMs())
                .put(version.lease())
                .put(version.author())
                .put(version.valueBytes());
    }

    private static KeyVersion version(Unpacker source) {
        return new KeyVersion(
                Key.ofStored(source.bytes()),
                source.u64(),
                source.u32(),
                source.u64(),
                source.u64(),
                source.u64(),
                source.u64(),
                source.u64(),
                source.text(),
                source.u64());
    }

    public static Packer pack(Lease lease, Packer target) {
        return target.put(lease.id())
                .put(lease.ttl().toMillis())
                .put(lease.revision())
                .put(lease.author());
    }

    public static Lease lease(Unpacker source) {
        return new Lease(source.u64(), Duration.ofMillis(source.u64()), source.u64(), source.text());
    }

    /// Packs a refusal. Any other failure means that the outcome is unknown.
    public static void pack(Throwable failure, Packer target) {
        target.put(String.valueOf(failure.getMessage()));
        switch (failure) {
            case InvalidRequestException invalid ->
                target.put(Refusal.INVALID)
                        .put(invalid.reason())
                        .put(invalid.key().stream().toList(), key -> target.put(key.stored()));
            case RevisionException trimmed
            when trimmed.prefix().isPresent() ->
                target.put(Refusal.PREFIX_TRIMMED)
                        .put(trimmed.asked())
                        .put(trimmed.limit())
                        .put(trimmed.prefix().orElseThrow().stored());
            case RevisionException revision ->
                target.put(Refusal.REVISION)
                        .put(revision.reason())
                        .put(revision.asked())
                        .put(revision.limit());
            case ResourceExhaustedException full ->
                target.put(Refusal.EXHAUSTED)
                        .put(full.reason())
                        .put(full.actual())
                        .put(full.limit());
            case CorruptionException _ -> target.put(Refusal.CORRUPTION);
            case CompressionException _ -> target.put(Refusal.COMPRESSION);
            default -> target.put(Refusal.UNKNOWN);
        }
    }

    public static StoreException failure(Unpacker source) {
        String message = source.text();
        return switch (source.oneOf(Refusal.values())) {
            case INVALID ->
                new InvalidRequestException(
                        source.oneOf(InvalidRequestException.Reason.values()),
                        message,
                        source.list(() -> Key.ofStored(source.bytes())).stream().findFirst());
            case REVISION ->
                new RevisionException(
                        source.oneOf(RevisionException.Reason.values()), source.u64(), source.u64(), message);
            case PREFIX_TRIMMED -> RevisionException.trimmed(source.u64(), source.u64(), Key.ofStored(source.bytes()));
            case EXHAUSTED ->
                Failures.ofLeader(new ResourceExhaustedException(
                        source.oneOf(ResourceExhaustedException.Reason.values()), message, source.u64(), source.u64()));
            case CORRUPTION -> new CorruptionException("at the leader: " + message, new IOException(message));
            case COMPRESSION -> new CompressionException("at the leader: " + message);
            case UNKNOWN -> Stalls.decode(message);
        };
    }
}
