package dev.longboat.grpc.server;

import static dev.longboat.grpc.method.UnaryMethod.Handler.reading;
import static dev.longboat.grpc.method.UnaryMethod.Handler.writing;

import com.google.protobuf.ByteString;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.KeyOrigin;
import dev.longboat.access.Principal;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Value;
import dev.longboat.api.internal.Conflict;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ConflictResolution;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.OneByOne;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.ConflictsRequest;
import dev.longboat.proto.v1.ConflictsResponse;
import dev.longboat.proto.v1.DescribeKeyRequest;
import dev.longboat.proto.v1.KeyDescription;
import dev.longboat.proto.v1.Rival;
import dev.longboat.proto.v1.SiteChange;
import dev.longboat.proto.v1.SiteChanged;
import dev.longboat.proto.v1.SiteInvitation;
import dev.longboat.proto.v1.SiteStatus;
import dev.longboat.proto.v1.SitesGrpc;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/// Implements the service `longboat.v1.Sites`. Its work runs on the reader pool, so its handlers
/// never block. Safe for concurrent use.
public final class SitesService implements BindableService {
    private static final int VERSIONS_MAX = 1000;

    private static final int CONFLICTS_DEFAULT = 100;
    private static final int CONFLICTS_MAX = 1000;
    private static final int VALUE_BYTES_SHOWN = 1024;

    /// An answer ends with the conflict that makes it this long.
    private static final int ANSWER_BYTES_ENOUGH = 512 << 10;

    private final CallResources resources;

    /// Runs what may take long: a search among many conflicts, and the copy of a long value.
    private final ReaderPool turns;

    public SitesService(CallResources resources) {
        this.resources = resources;
        this.turns = OneByOne.pool(resources.readers());
    }

    @Override
    public ServerServiceDefinition bindService() {
        return new ServiceAssembly(SitesGrpc.getServiceDescriptor())
                .method(
                        SitesGrpc.getStatusMethod(),
                        UnaryMethod.forObservers(resources, (_, responder) -> tellStatus(responder)))
                .method(SitesGrpc.getInviteMethod(), inTurn((_, store) -> invitation(store)))
                .method(SitesGrpc.getChangeMethod(), inTurn((change, store) -> change(store.principal(), change)))
                .method(
                        SitesGrpc.getConflictsMethod(),
                        new UnaryMethod<>(
                                resources, reading(turns, (request, store) -> Reply.of(conflicts(store, request)))))
                .method(
                        SitesGrpc.getDescribeMethod(),
                        new UnaryMethod<>(resources, reading(resources.readers(), SitesService::description)))
                .method(
                        SitesGrpc.getBringBackMethod(),
                        inTurn((request, store) ->
                                Reply.of(ConflictResolution.bringBack(store, request, OptionalLong.empty()))))
                .build();
    }

    private <Q> UnaryMethod<Q> inTurn(BiFunction<Q, GuardedStore, Reply> write) {
        return new UnaryMethod<>(resources, writing(turns, write));
    }

    private void tellStatus(Responder responder) {
        resources.readers().readConfirmed(responder, () -> responder.answer(Reply.of(status(responder.store()))));
    }

    /// Tells how the site is. May block on disk.
    public SiteStatus status(GuardedStore store) {
        store.requireReadingAll();
        return resources.sites().status();
    }

    private static Reply description(DescribeKeyRequest request, GuardedStore store) {
        store.requireAnyRight();
        KeyOrigin origin = store.origin(Keys.of(request.getKey()));
        KeyDescription.Builder answer = KeyDescription.newBuilder().setShared(origin.isShared());
        origin.leasedElsewhere()
                .ifPresent(put -> answer.setLeaseSite(put.rank().site())
                        .setLeaseTtlMs(put.lease().orElseThrow().ttlMillis())
                        .setLeaseDeadlineMs(put.deadlineMs()));
        if (request.getVersionsCount() > VERSIONS_MAX) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                    "ask for the ends of at most " + VERSIONS_MAX + " versions at once");
        }
        request.getVersionsList()
                .forEach(it -> answer.addEndsMs(store.endElsewhere(Keys.of(it.getKey()), it.getRevision())
                        .map(Instant::toEpochMilli)
                        .orElse(0L)));
        return Reply.of(answer);
    }

    private Reply invitation(GuardedStore store) {
        store.requireReadingAll();
        return Reply.of(
                SiteInvitation.newBuilder().setIntroduction(resources.sites().introduction()));
    }

    private Reply change(Principal by, SiteChange change) {
        resources.access().requireAdmin(by, "change the sites");
        String done = resources.sites().change(change, by.name());
        resources.access().noteSiteChange(by, done);
        return Reply.of(SiteChanged.newBuilder().setMessage(done));
    }

    /// Lists conflicts. May block on disk.
    public static ConflictsResponse conflicts(GuardedStore store, ConflictsRequest request) {
        int limit = Numbers.limit(request.getLimit(), CONFLICTS_DEFAULT, CONFLICTS_MAX);
        KeyRange keys = request.hasKey() ? Keys.only(request.getKey()) : Keys.prefix(request.getPrefix());
        ConflictsResponse.Builder answer = ConflictsResponse.newBuilder();
        AtomicLong bytes = new AtomicLong();
        store.conflicts(keys, conflict -> {
            if (answer.getConflictsCount() == limit || bytes.get() >= ANSWER_BYTES_ENOUGH) {
                answer.setMore(true);
                return false;
            }
            dev.longboat.proto.v1.Conflict message = message(conflict);
            bytes.addAndGet(message.getSerializedSize());
            answer.addConflicts(message);
            return true;
        });
        return answer.build();
    }

    private static dev.longboat.proto.v1.Conflict message(Conflict conflict) {
        return dev.longboat.proto.v1.Conflict.newBuilder()
                .setKey(Keys.bytes(conflict.key()))
                .setOrdinal(conflict.ordinal())
                .setReplaced(conflict.isReplaced())
                .addAllRivals(conflict.rivals().stream()
                        .map(rival -> Rival.newBuilder()
                                .setSite(rival.rank().site())
                                .setStampMs(rival.rank().stampMs())
                                .setAuthor(rival.author())
                                .setValue(beginning(rival.value()))
                                .setValueBytes(rival.value().size())
                                .build())
                        .toList())
                .build();
    }

    private static ByteString beginning(Value value) {
        try {
            byte[] first =
                    value.size() == 0 ? new byte[0] : value.pieces().iterator().next();
            return ByteString.copyFrom(first, 0, Math.min(first.length, VALUE_BYTES_SHOWN));
        } catch (CorruptionException _) { // It would hide all other conflicts.
            return ByteString.EMPTY;
        }
    }
}
