package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Keys;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.etcdproto.CampaignRequest;
import dev.longboat.etcdproto.CampaignResponse;
import dev.longboat.etcdproto.ElectionGrpc;
import dev.longboat.etcdproto.LeaderKey;
import dev.longboat.etcdproto.LeaderRequest;
import dev.longboat.etcdproto.ProclaimRequest;
import dev.longboat.etcdproto.ResignRequest;
import dev.longboat.grpc.method.StreamedMethod;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.Optional;

/// The service `v3electionpb.Election`. The first of the [Candidates] leads, and the value of its
/// key is what it has proclaimed. Safe for concurrent use.
record ElectionService(EtcdContext context) implements BindableService {
    private static final Failure NO_LEADER = EtcdFailures.verbatim(Status.Code.UNKNOWN, "election: no leader");
    private static final Failure NOT_LEADER = EtcdFailures.verbatim(Status.Code.UNKNOWN, "election: not leader");
    private static final Failure LEADER_MISSING =
            EtcdFailures.verbatim(Status.Code.UNKNOWN, "\"leader\" field must be provided");

    @Override
    public ServerServiceDefinition bindService() {
        return context.service(ElectionGrpc.getServiceDescriptor())
                .method(ElectionGrpc.getCampaignMethod(), context.write(this::campaign))
                .method(ElectionGrpc.getProclaimMethod(), context.write(this::proclaim))
                .method(ElectionGrpc.getLeaderMethod(), context.unary(this::leader))
                .method(
                        ElectionGrpc.getObserveMethod(),
                        new StreamedMethod<>(
                                context.resources(),
                                (request, store, _, signal) ->
                                        new Observation(context, new Candidates(request.getName()), store, signal)))
                .method(ElectionGrpc.getResignMethod(), context.unary(this::resign))
                .build();
    }

    private void campaign(CampaignRequest request, Responder responder) {
        Candidacy.begin(
                context.resources(),
                new Candidates(request.getName()),
                request.getLease(),
                Optional.of(request.getValue()),
                responder,
                (own, revision) -> Reply.of(CampaignResponse.newBuilder()
                        .setHeader(context.headers().at(revision))
                        .setLeader(LeaderKey.newBuilder()
                                .setName(request.getName())
                                .setKey(Keys.bytes(own.key()))
                                .setRev(own.createRevision())
                                .setLease(own.lease()))));
    }

    /// Changes the value of a candidate. The request must name a lease, or the key would outlive
    /// its owner.
    private void proclaim(ProclaimRequest request, Responder responder) {
        if (!request.hasLeader()) {
            throw new RefusedException(LEADER_MISSING);
        }
        LeaderKey leader = request.getLeader();
        Key key = Keys.of(leader.getKey());
        EtcdError.LEASE_NOT_FOUND.throwIf(leader.getLease() <= 0);
        Writing.commit(
                responder,
                () -> Transaction.when(Condition.on(key).createRevision(Condition.Is.EQUAL, leader.getRev()))
                        .then(new Operation.Put(
                                key, NewValue.of(request.getValue().toByteArray()), leader.getLease())),
                commit -> {
                    if (commit.succeeded()) {
                        responder.done(Reply.of(context.headers().part(commit.storeRevision())));
                    } else {
                        responder.fail(NOT_LEADER);
                    }
                });
    }

    private void leader(LeaderRequest request, Responder responder) {
        context.resources().readers().read(responder, () -> {
            try (GuardedSnapshot now = responder.store().snapshot()) {
                KeyValue leader = new Candidates(request.getName())
                        .leader(now)
                        .orElseThrow(() -> new RefusedException(NO_LEADER));
                responder.answer(Observation.response(context, leader, now.revision()));
            }
        });
    }

    private void resign(ResignRequest request, Responder responder) {
        if (!request.hasLeader()) {
            throw new RefusedException(LEADER_MISSING);
        }
        LeaderKey leader = request.getLeader();
        Writing.commit(
                responder,
                () -> Candidacy.deletion(Keys.of(leader.getKey()), leader.getRev()),
                commit -> responder.done(Reply.of(context.headers().part(commit.storeRevision()))));
    }
}
