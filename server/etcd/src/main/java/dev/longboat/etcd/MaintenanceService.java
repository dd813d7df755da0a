package dev.longboat.etcd;

import dev.longboat.access.Alarms;
import dev.longboat.access.Principal;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.api.StoreStatistics;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.KeysHash;
import dev.longboat.calls.Reading;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.etcdproto.AlarmMember;
import dev.longboat.etcdproto.AlarmRequest;
import dev.longboat.etcdproto.AlarmResponse;
import dev.longboat.etcdproto.AlarmType;
import dev.longboat.etcdproto.DefragmentResponse;
import dev.longboat.etcdproto.HashKVRequest;
import dev.longboat.etcdproto.HashKVResponse;
import dev.longboat.etcdproto.HashResponse;
import dev.longboat.etcdproto.MaintenanceGrpc;
import dev.longboat.etcdproto.ResponseHeader;
import dev.longboat.etcdproto.StatusResponse;
import dev.longboat.grpc.method.StreamedMethod;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.grpc.method.VacuumedSource;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeState;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;

/// Implements etcd's service `Maintenance`. Its handlers never block. Safe for concurrent use.
final class MaintenanceService implements BindableService {

    private static final String NO_DOWNGRADING = "Longboat has no downgrade to another version of etcd. To go back to"
            + " an earlier release of Longboat, run lbclient restore with a backup from that release";

    private final EtcdContext context;
    private final CallResources resources;
    private final LocalMember local;
    private final ClusterService cluster;

    MaintenanceService(EtcdContext context, LocalMember local, ClusterService cluster) {
        this.context = context;
        this.resources = context.resources();
        this.local = local;
        this.cluster = cluster;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return context.service(MaintenanceGrpc.getServiceDescriptor())
                .method(
                        MaintenanceGrpc.getStatusMethod(),
                        UnaryMethod.forObservers(resources, (_, responder) -> status(responder)))
                .method(MaintenanceGrpc.getAlarmMethod(), UnaryMethod.forObservers(resources, this::alarm))
                .method(MaintenanceGrpc.getDefragmentMethod(), context.unary((_, responder) -> defragment(responder)))
                .method(MaintenanceGrpc.getHashMethod(), context.unary((_, responder) -> hash(responder)))
                .method(MaintenanceGrpc.getHashKVMethod(), context.unary(this::hashKv))
                .method(
                        MaintenanceGrpc.getSnapshotMethod(),
                        new StreamedMethod<>(
                                resources,
                                (_, store, _, signal) -> new VacuumedSource(store, signal, new SnapshotReplies(store))))
                .method(MaintenanceGrpc.getMoveLeaderMethod(), context.unary(cluster::moveLeader))
                .method(
                        MaintenanceGrpc.getDowngradeMethod(),
                        context.unary((_, responder) -> ClusterService.refuse(responder, NO_DOWNGRADING)))
                .build();
    }

    private void status(Responder responder) {
        responder.store().requireLogin();
        NodeState node = resources.node();
        StoreStatistics store = local.statistics().get();
        ResponseHeader header = context.headers().at(store.revision());
        long index = node.getRole() == NodeState.Role.ALONE ? store.revision() : node.getAppliedIndex();
        StatusResponse.Builder status = StatusResponse.newBuilder()
                .setHeader(header)
                .setVersion(context.options().version().server())
                .setDbSize(store.space().usedBytes())
                .setDbSizeInUse(store.space().usedBytes())
                .setDbSizeQuota(store.space().quotaBytes())
                .setRaftIndex(index)
                .setRaftAppliedIndex(index)
                .setRaftTerm(Math.max(1, node.getTerm()))
                .setIsLearner(!node.getVoter());
        if (node.getRole() == NodeState.Role.ALONE) {
            status.setLeader(header.getMemberId());
        } else if (node.getLeaderId().isEmpty()) {
            status.addErrors(EtcdError.NO_LEADER.text());
        } else {
            status.setLeader(Long.parseUnsignedLong(node.getLeaderId(), 16));
        }
        if (store.space().alarm() != SpaceStatistics.Alarm.NONE) {
            status.addErrors("memberID:" + Long.toUnsignedString(header.getMemberId()) + " alarm:NOSPACE ");
        }
        RaisedAlarms.of(resources.access().alarms())
                .forEach(alarm -> status.addErrors(
                        "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " alarm:" + alarm.getAlarm() + " "));
        responder.answer(Reply.of(status));
    }

    private void alarm(AlarmRequest request, Responder responder) {
        responder.store().requireLogin();
        switch (request.getAction()) {
            case GET ->
                Reading.when(
                        resources.membership().status(),
                        responder,
                        status -> responder.answer(Reply.of(alarms(status, request.getAlarm()))));
            case ACTIVATE, DEACTIVATE -> {
                requireAdmin(responder, "change alarms");
                resources.readers().write(responder, () -> changeAlarm(request, responder));
            }
            case UNRECOGNIZED ->
                responder.fail(EtcdFailures.verbatim(Status.Code.INVALID_ARGUMENT, "unknown action for an alarm"));
        }
    }

    /// The alarm of a full store is not changed by this. It ends by itself.
    private void changeAlarm(AlarmRequest request, Responder responder) {
        AlarmResponse.Builder changed = AlarmResponse.newBuilder();
        if (request.getAlarm() == AlarmType.NOSPACE || request.getAlarm() == AlarmType.CORRUPT) {
            AlarmMember alarm = AlarmMember.newBuilder()
                    .setMemberID(request.getMemberID())
                    .setAlarm(request.getAlarm())
                    .build();
            Alarms alarms = resources.access().alarms();
            Principal by = responder.store().principal();
            if (request.getAction() == AlarmRequest.AlarmAction.ACTIVATE) {
                alarms.raise(by, RaisedAlarms.name(alarm));
                changed.addAlarms(alarm);
            } else if (alarms.disarm(by, RaisedAlarms.name(alarm))) {
                changed.addAlarms(alarm);
            }
        }
        responder.done(Reply.of(changed.setHeader(header())));
    }

    /// @param wanted the kind of alarms to list; `NONE` for all
    private AlarmResponse alarms(ClusterStatus status, AlarmType wanted) {
        AlarmResponse.Builder alarms = AlarmResponse.newBuilder().setHeader(header());
        boolean isFullHere = local.statistics().get().space().alarm() != SpaceStatistics.Alarm.NONE;
        for (NodeState node : status.getNodesList()) {
            boolean isFull = node.getRole() == NodeState.Role.ALONE ? isFullHere : node.getFull();
            if (isFull && wanted != AlarmType.CORRUPT) {
                alarms.addAlarms(AlarmMember.newBuilder()
                        .setMemberID(context.headers().memberId(node))
                        .setAlarm(AlarmType.NOSPACE));
            }
        }
        RaisedAlarms.of(resources.access().alarms())
                .filter(alarm -> wanted == AlarmType.NONE || wanted == alarm.getAlarm())
                .filter(alarm -> !alarms.getAlarmsList().contains(alarm))
                .forEach(alarms::addAlarms);
        return alarms.build();
    }

    /// Compaction gives space back by itself, so this only waits for it, if space is short.
    private void defragment(Responder responder) {
        requireAdmin(responder, "defragment the store");
        Reading.when(
                responder.store().space().relieve(),
                responder,
                _ -> responder.answer(Reply.of(DefragmentResponse.newBuilder().setHeader(header()))));
    }

    private void hash(Responder responder) {
        requireAdmin(responder, "hash the store");
        resources.readers().read(responder, () -> {
            KeysHash hash = KeysHash.of(responder.store(), 0);
            responder.answer(Reply.of(HashResponse.newBuilder()
                    .setHeader(context.headers().at(hash.revision()))
                    .setHash(hash.crc32c())));
        });
    }

    private void hashKv(HashKVRequest request, Responder responder) {
        requireAdmin(responder, "hash the store");
        resources.readers().read(responder, () -> {
            long compacted = responder.store().compactedRevision();
            EtcdError.COMPACTED.throwIf(request.getRevision() > 0 && request.getRevision() < compacted);
            KeysHash hash = KeysHash.of(responder.store(), Math.max(0, request.getRevision()));
            responder.answer(Reply.of(HashKVResponse.newBuilder()
                    .setHeader(
                            request.getRevision() > 0
                                    ? header()
                                    : context.headers().at(hash.revision()))
                    .setHash(hash.crc32c())
                    .setHashRevision(hash.revision())
                    .setCompactRevision(compacted > 1 ? compacted : -1)
                    .build()));
        });
    }

    private void requireAdmin(Responder responder, String what) {
        resources.access().requireAdmin(responder.store().principal(), what);
    }

    private ResponseHeader header() {
        return context.headers().at(local.statistics().get().revision());
    }
}
