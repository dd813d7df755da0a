package dev.longboat.etcd;

import com.google.protobuf.MessageLite;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ClusterChanges;
import dev.longboat.calls.Reading;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.etcdproto.ClusterGrpc;
import dev.longboat.etcdproto.Member;
import dev.longboat.etcdproto.MemberListResponse;
import dev.longboat.etcdproto.MemberPromoteRequest;
import dev.longboat.etcdproto.MemberPromoteResponse;
import dev.longboat.etcdproto.MemberRemoveRequest;
import dev.longboat.etcdproto.MemberRemoveResponse;
import dev.longboat.etcdproto.MoveLeaderRequest;
import dev.longboat.etcdproto.MoveLeaderResponse;
import dev.longboat.etcdproto.ResponseHeader;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeState;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Implements etcd's service `Cluster`, and `MoveLeader` of `Maintenance`, over our membership. Its
/// handlers never block. Safe for concurrent use.
final class ClusterService implements BindableService {
    private static final String NO_ADDING =
            "Longboat adds no member by its peer URL, because a new node needs a ticket:"
                    + " run lbclient cluster add NAME, which prints the command that starts it";
    private static final String NO_UPDATING =
            "a node of Longboat announces its own address: start it again with" + " lbserver --peer-address HOST:PORT";

    private final EtcdContext context;
    private final CallResources resources;
    private final LocalMember local;

    ClusterService(EtcdContext context, LocalMember local) {
        this.context = context;
        this.resources = context.resources();
        this.local = local;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return context.service(ClusterGrpc.getServiceDescriptor())
                .method(
                        ClusterGrpc.getMemberListMethod(),
                        UnaryMethod.forObservers(resources, (_, responder) -> list(responder)))
                .method(ClusterGrpc.getMemberRemoveMethod(), context.unary(this::remove))
                .method(ClusterGrpc.getMemberPromoteMethod(), context.unary(this::promote))
                .method(ClusterGrpc.getMemberAddMethod(), context.unary((_, responder) -> refuse(responder, NO_ADDING)))
                .method(
                        ClusterGrpc.getMemberUpdateMethod(),
                        context.unary((_, responder) -> refuse(responder, NO_UPDATING)))
                .build();
    }

    /// Refuses what cannot work here.
    ///
    /// @param sentence names what to do instead
    static void refuse(Responder responder, String sentence) {
        responder.fail(EtcdFailures.verbatim(Status.Code.UNIMPLEMENTED, sentence));
    }

    private void list(Responder responder) {
        responder.store().requireLogin();
        withStatus(
                responder,
                status -> responder.answer(Reply.of(
                        MemberListResponse.newBuilder().setHeader(header()).addAllMembers(members(status)))));
    }

    private void remove(MemberRemoveRequest request, Responder responder) {
        asAdmin(responder, status -> {
            NodeState node = find(status, request.getID()).orElseThrow(EtcdError.MEMBER_NOT_FOUND::refusal);
            MemberRemoveResponse.Builder response = MemberRemoveResponse.newBuilder();
            members(status).stream()
                    .filter(member -> member.getID() != request.getID())
                    .forEach(response::addMembers);
            change(responder, ClusterChange.newBuilder().setRemove(node.getId()), response::setHeader);
        });
    }

    private void promote(MemberPromoteRequest request, Responder responder) {
        asAdmin(responder, status -> {
            NodeState node = find(status, request.getID()).orElseThrow(EtcdError.MEMBER_NOT_FOUND::refusal);
            if (node.getVoter() || !node.getReady()) {
                throw (node.getVoter() ? EtcdError.MEMBER_NOT_LEARNER : EtcdError.LEARNER_NOT_READY).refusal();
            }
            MemberPromoteResponse.Builder response = MemberPromoteResponse.newBuilder();
            for (Member member : members(status)) {
                response.addMembers(
                        member.toBuilder().setIsLearner(member.getIsLearner() && member.getID() != request.getID()));
            }
            change(responder, ClusterChange.newBuilder().setPromote(node.getId()), response::setHeader);
        });
    }

    /// Hands the lead over. As in etcd, only the leader takes the request.
    void moveLeader(MoveLeaderRequest request, Responder responder) {
        asAdmin(responder, status -> {
            NodeState here = resources.node();
            if (here.getRole() != NodeState.Role.LEADER && here.getRole() != NodeState.Role.ALONE) {
                throw EtcdError.NOT_LEADER.refusal();
            }
            NodeState target = find(status, request.getTargetID())
                    .filter(NodeState::getVoter)
                    .orElseThrow(EtcdError.BAD_LEADER_TRANSFEREE::refusal);
            MoveLeaderResponse.Builder response = MoveLeaderResponse.newBuilder();
            if (target.getId().equals(here.getId())) {
                responder.done(Reply.of(response.setHeader(header())));
            } else {
                change(responder, ClusterChange.newBuilder().setTransfer(target.getId()), response::setHeader);
            }
        });
    }

    private void asAdmin(Responder responder, Consumer<ClusterStatus> then) {
        resources.access().requireAdmin(responder.store().principal(), "change the cluster");
        withStatus(responder, then);
    }

    private void withStatus(Responder responder, Consumer<ClusterStatus> then) {
        Reading.when(resources.membership().status(), responder, then);
    }

    /// @param response adds the header to the response
    private void change(
            Responder responder, ClusterChange.Builder change, Function<ResponseHeader, MessageLite.Builder> response) {
        Writing.start(
                responder,
                () -> ClusterChanges.change(resources, responder.store().principal(), change.build()),
                _ -> responder.done(Reply.of(response.apply(header()))));
    }

    private Optional<NodeState> find(ClusterStatus status, long id) {
        return status.getNodesList().stream()
                .filter(node -> context.headers().memberId(node) == id)
                .findFirst();
    }

    /// As in etcd, the responses of this service name no revision.
    private ResponseHeader header() {
        return context.headers().at(0);
    }

    private List<Member> members(ClusterStatus status) {
        return status.getNodesList().stream().map(this::member).toList();
    }

    private Member member(NodeState node) {
        Member.Builder member = Member.newBuilder()
                .setID(context.headers().memberId(node))
                .setName(node.getId().isEmpty() ? "default" : node.getName())
                .setIsLearner(!node.getVoter());
        if (!node.getPeerAddress().isEmpty()) {
            // Tools parse it as a URL, although nodes speak no HTTP with each other.
            member.addPeerURLs(local.url().get().split(":", 2)[0] + "://" + node.getPeerAddress());
        }
        String url = node.getRole() == NodeState.Role.ALONE ? local.url().get() : node.getEtcdUrl();
        if (!url.isEmpty()) {
            member.addClientURLs(url);
        }
        return member.build();
    }
}
