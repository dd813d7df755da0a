package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RangeResponse;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Reads the keys of a running etcd, and writes them conditionally. Safe for concurrent use.
public record EtcdEditor(Function<TxnRequest, TxnResponse> etcd, Function<RangeRequest, RangeResponse> pages) {
    /// Makes an editor that needs only transactions, which a server can pass on.
    public EtcdEditor(Function<TxnRequest, TxnResponse> etcd) {
        this(
                etcd,
                page -> etcd.apply(TxnRequest.newBuilder()
                                .addSuccess(RequestOp.newBuilder().setRequestRange(page))
                                .build())
                        .getResponses(0)
                        .getResponseRange());
    }

    /// A put that depends on the revision of its key, which is 0 for an absent one. Immutable.
    public record Put(String key, long expectedRevision, byte[] value) {}

    /// Like a [Put], for a key of any bytes. Immutable.
    ///
    /// @param value empty to delete the key
    record Edit(ByteString key, long expectedRevision, Optional<ByteString> value, boolean keepsLease) {
        /// Whether a key is as this edit leaves it.
        ///
        /// @param now has only zeros if etcd lacks the key
        boolean isDone(KeyValue now) {
            return value.isEmpty()
                    ? now.getModRevision() == 0
                    : now.getModRevision() > expectedRevision
                            && now.getValue().equals(value.get())
                            && (now.getLease() != 0) == keepsLease;
        }

        RequestOp.Builder operation() {
            return value.isEmpty()
                    ? RequestOp.newBuilder()
                            .setRequestDeleteRange(
                                    DeleteRangeRequest.newBuilder().setKey(key))
                    : RequestOp.newBuilder()
                            .setRequestPut(PutRequest.newBuilder()
                                    .setKey(key)
                                    .setValue(value.get())
                                    .setIgnoreLease(keepsLease));
        }
    }

    /// Whether a failure says that etcd does not have the revision of a read.
    public static boolean lacksRevision(EtcdException failure) {
        return failure.says("compacted") || failure.says("future revision");
    }

    /// Returns an editor that fails if another cluster answers than the reader's.
    public static EtcdEditor of(EtcdConnection connection, EtcdSource reader) {
        return new EtcdEditor(
                request -> {
                    TxnResponse response = connection.call(KVGrpc.getTxnMethod(), request);
                    reader.requireSameCluster(response.getHeader());
                    return response;
                },
                page -> reader.call(page.toBuilder()));
    }

    /// Returns those of some keys that exist.
    public List<KeyValue> read(List<String> keys) {
        return keys.stream()
                .map(ByteString::copyFromUtf8)
                .gather(Gatherers.windowFixed(EtcdKeys.VALUES_MAX))
                .flatMap(some -> read(some, 0))
                .toList();
    }

    /// Returns what some keys are now. One that etcd lacks has only zeros.
    Function<ByteString, KeyValue> current(List<ByteString> keys) {
        Map<ByteString, KeyValue> found = keys.stream()
                .gather(Gatherers.windowFixed(EtcdKeys.VALUES_MAX))
                .flatMap(some -> read(some, 0))
                .collect(Collectors.toMap(KeyValue::getKey, it -> it, (one, _) -> one));
        return key -> found.getOrDefault(key, KeyValue.getDefaultInstance());
    }

    /// Whether all keys that a transaction writes are as it would leave them.
    public boolean isDone(TxnRequest request) {
        List<Edit> edits = request.getSuccessList().stream()
                .filter(it -> !it.hasRequestRange())
                .map(it -> it.hasRequestPut()
                        ? new Edit(
                                it.getRequestPut().getKey(),
                                0,
                                Optional.of(it.getRequestPut().getValue()),
                                it.getRequestPut().getIgnoreLease())
                        : new Edit(it.getRequestDeleteRange().getKey(), 0, Optional.empty(), false))
                .toList();
        Function<ByteString, KeyValue> now =
                current(edits.stream().map(Edit::key).toList());
        return edits.stream().allMatch(it -> it.isDone(now.apply(it.key())));
    }

    /// Reads up to [EtcdKeys#VALUES_MAX] keys at a revision, or 0 for the newest.
    Stream<KeyValue> read(List<ByteString> keys, long revision) {
        try {
            return ranges(keys.stream()
                    .map(key -> RangeRequest.newBuilder().setKey(key).setRevision(revision)));
        } catch (EtcdException e) {
            if (!e.isTooLarge() || keys.size() == 1) {
                throw e;
            }
            int half = keys.size() / 2;
            return Stream.concat(
                    read(keys.subList(0, half), revision), read(keys.subList(half, keys.size()), revision));
        }
    }

    /// Returns the keys with a prefix. They are read page by page.
    public Stream<KeyValue> scan(String prefix) {
        RangeRequest.Builder request =
                EtcdSource.range(ByteString.copyFromUtf8(prefix)).setLimit(EtcdKeys.VALUES_MAX);
        return Stream.iterate(
                        page(request),
                        page -> !page.isEmpty(),
                        page -> page(request.setKey(page.getLast().getKey().concat(EtcdSource.ZERO_BYTE))))
                .flatMap(List::stream);
    }

    private List<KeyValue> page(RangeRequest.Builder request) {
        try {
            return pages.apply(request.build()).getKvsList();
        } catch (EtcdException e) {
            if (!e.isTooLarge() || request.getLimit() == 1) {
                throw e;
            }
            return page(request.setLimit(request.getLimit() / 2));
        }
    }

    private Stream<KeyValue> ranges(Stream<RangeRequest.Builder> ranges) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        ranges.forEach(range -> request.addSuccess(RequestOp.newBuilder().setRequestRange(range)));
        return etcd.apply(request.build()).getResponsesList().stream()
                .flatMap(each -> each.getResponseRange().getKvsList().stream());
    }

    /// Commits all puts in one revision, or none.
    ///
    /// @return whether all keys had their revisions; empty if the transaction is too large
    public Optional<Boolean> commit(List<Put> puts) {
        return edit(puts.stream()
                .map(it -> new Edit(
                        ByteString.copyFromUtf8(it.key()),
                        it.expectedRevision(),
                        Optional.of(ByteString.copyFrom(it.value())),
                        false))
                .toList());
    }

    /// Like [#commit], for any edits.
    Optional<Boolean> edit(List<Edit> edits) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        for (Edit edit : edits) {
            request.addCompare(Compare.newBuilder()
                    .setKey(edit.key())
                    .setTarget(Compare.CompareTarget.MOD)
                    .setResult(Compare.CompareResult.EQUAL)
                    .setModRevision(edit.expectedRevision()));
            request.addSuccess(edit.operation());
        }
        try {
            return Optional.of(etcd.apply(request.build()).getSucceeded());
        } catch (EtcdException e) {
            if (e.isTooLarge()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /// Whether a transaction only reads a page of the keys with a prefix, puts such keys, or
    /// deletes single ones that it compares.
    public static boolean isWithin(TxnRequest request, ByteString prefix) {
        long pairs = request.getSuccessList().stream()
                .filter(RequestOp::hasRequestRange)
                .map(RequestOp::getRequestRange)
                .mapToLong(range -> range.getRangeEnd().isEmpty()
                        ? 1
                        : range.getLimit() > 0 ? Math.min(range.getLimit(), Integer.MAX_VALUE) : Integer.MAX_VALUE)
                .sum();
        return pairs <= EtcdKeys.VALUES_MAX
                && request.getFailureCount() == 0
                && request.getCompareList().stream().allMatch(it -> isWithin(it.getKey(), it.getRangeEnd(), prefix))
                && request.getSuccessList().stream().allMatch(it -> isWithin(it, request.getCompareList(), prefix));
    }

    private static boolean isWithin(RequestOp operation, List<Compare> compared, ByteString prefix) {
        if (operation.hasRequestPut()) {
            PutRequest put = operation.getRequestPut();
            return put.getKey().startsWith(prefix) && put.getLease() == 0 && !put.getPrevKv();
        } else if (operation.hasRequestDeleteRange()) {
            DeleteRangeRequest delete = operation.getRequestDeleteRange();
            return delete.getRangeEnd().isEmpty()
                    && !delete.getPrevKv()
                    && compared.stream().anyMatch(it -> it.getKey().equals(delete.getKey()));
        }
        RangeRequest range = operation.getRequestRange();
        return operation.hasRequestRange() && isWithin(range.getKey(), range.getRangeEnd(), prefix);
    }

    private static boolean isWithin(ByteString key, ByteString end, ByteString prefix) {
        return key.startsWith(prefix)
                && (end.isEmpty()
                        || end.startsWith(prefix)
                        || end.equals(EtcdSource.range(prefix).getRangeEnd()));
    }
}
