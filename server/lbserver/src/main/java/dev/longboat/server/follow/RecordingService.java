package dev.longboat.server.follow;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.OneByOne;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.Reply;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.etcdproto.internal.copy.Checkpoint;
import dev.longboat.etcdproto.internal.copy.CopiedKeys;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
import dev.longboat.etcdproto.internal.copy.Sides;
import dev.longboat.grpc.method.ReceivedMarshaller;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.internal.LiveCopyGrpc;
import dev.longboat.proto.internal.RecordingState;
import dev.longboat.server.config.FollowConfig;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Tells `lbclient` whether a write has ended a live copy, whichever process follows. It does not
/// wait for that process to notice, but looks at the revisions that it has yet to check. Safe for
/// concurrent use.
public final class RecordingService implements BindableService {
    private final CallResources resources;
    private final Store store;
    private final EngineStore copies;
    private final Optional<ByteString> followed;
    private final ReaderPool turns;

    public RecordingService(CallResources resources, Store store, Optional<FollowConfig> config) {
        this.resources = resources;
        this.store = store;
        this.copies = new EngineStore(store);
        this.followed = config.map(FollowConfig::prefix).map(ByteString::copyFromUtf8);
        this.turns = OneByOne.pool(resources.readers());
    }

    @Override
    public ServerServiceDefinition bindService() {
        return new ServiceAssembly(LiveCopyGrpc.getServiceDescriptor())
                .method(
                        LiveCopyGrpc.getRecordingMethod(),
                        ReceivedMarshaller.received(BytesValue.parser()),
                        new UnaryMethod<>(resources, (_, responder) -> {
                            responder.store().requireAnyRight();
                            turns.read(
                                    responder,
                                    () -> responder.answer(
                                            Reply.of(BytesValue.of(ByteString.copyFromUtf8(state().name())))));
                        }))
                .build();
    }

    private RecordingState state() {
        List<ByteString> all = copies.localPrefixes();
        return Stream.concat(followed.stream(), all.stream())
                .distinct()
                .filter(prefix -> all.stream().noneMatch(later -> copies.hasTakenOver(later, prefix)))
                .map(prefix -> state(new CopiedKeys(prefix)))
                .max(Comparator.naturalOrder())
                .orElse(RecordingState.NONE);
    }

    private RecordingState state(CopiedKeys keys) {
        CopyStatus status = copies.localStatus(keys.prefix());
        if (status.isAt(Checkpoint.Stage.FINISHED)) {
            return RecordingState.NONE;
        }
        boolean hasEnded;
        try {
            hasEnded = status.checkpoint()
                    .map(it -> hasForeignChange(keys, it.checked()))
                    .orElseGet(() -> hadBegun(keys, status));
        } catch (RevisionException _) {
            hasEnded = status.isStopped();
        }
        return hasEnded ? RecordingState.ENDED : RecordingState.INTACT;
    }

    /// Whether a copy without a valid checkpoint has had one. A purge leaves no trace of it but the
    /// revision, which every copy moves far ahead. Keys without a lock are what a switch leaves.
    private boolean hadBegun(CopiedKeys keys, CopyStatus status) {
        boolean waits = status.trouble().isPresent() && !status.isStopped();
        boolean isSwitched = status.lock().isEmpty() && copies.hasLocalKey(KeyRange.all(), keys.within(KeyRange.all()));
        return status.stored().isPresent() || (!waits && !isSwitched && store.revision() >= Sides.REVISIONS_AHEAD_MIN);
    }

    /// Whether a revision after this one has changed a copied key without putting the checkpoint.
    private boolean hasForeignChange(CopiedKeys keys, long checked) {
        long newest = store.revision();
        for (KeyRange range : keys.within(KeyRange.all())) {
            try (StoreWatch watch =
                    store.core().watch(WatchQuery.of(range).from(checked + 1).skippingForgotten())) {
                for (long reached = checked; reached < newest; ) {
                    try (PinnedBatch batch = watch.poll()) {
                        if (batch.events().stream().anyMatch(it -> !putsCheckpoint(keys, it.revision()))) {
                            return true;
                        }
                        reached = batch.revision();
                    }
                }
            }
        }
        return false;
    }

    private boolean putsCheckpoint(CopiedKeys keys, long revision) {
        return store.get(copies.key(keys.checkpoint()), View.at(revision).skippingForgotten())
                .filter(it -> it.version().revision() == revision)
                .isPresent();
    }
}
