package dev.longboat.peers;

import static dev.longboat.proto.v1.RotationStage.ROTATION_BEGUN;
import static dev.longboat.proto.v1.RotationStage.ROTATION_DROPPED;
import static dev.longboat.proto.v1.RotationStage.ROTATION_ISSUED;
import static dev.longboat.proto.v1.RotationStage.ROTATION_NONE;
import static dev.longboat.proto.v1.RotationStage.ROTATION_TRUSTED;

import dev.longboat.certs.Certificates;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Question;
import dev.longboat.proto.peers.RotationOrder;
import dev.longboat.proto.peers.RotationReport;
import dev.longboat.proto.v1.NodeRotation;
import dev.longboat.proto.v1.RotateCaRequest;
import dev.longboat.proto.v1.RotateCaResponse;
import dev.longboat.proto.v1.RotationStage;
import dev.longboat.proto.v1.ShownCertificate;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Brings all members to one stage of a [ClusterCa]. Confined to one thread, for one request.
///
/// A round remembers nothing: it asks every member, and orders a step only if all have taken the
/// one before. So any node can repeat a round that was cut off. Members are ordered one by one, by
/// their ids, up to the first failure. So the first member decides between rounds that compete, and
/// makes the only new key.
final class RotationRound {
    static final String OTHER_CA = "it has another new CA than the others: cancel, and begin again";

    private static final long ANSWER_SECONDS = 5;
    private static final long LOOK_MILLIS = 100;
    private static final int LOOKS = 10;
    private static final String SILENT = "it does not answer: start it, or remove it from the cluster";

    /// The steps of `lbclient`, by the number of the stage to which they lead.
    private static final List<String> STEPS = List.of("cancel", "begin", "trust", "issue", "drop");

    private final KnownPeers known;
    private final CaKeeper keeper;
    private final MemberContext context;
    private final List<NodeId> members;
    private final Map<NodeId, RotationReport> reports = new TreeMap<>();

    /// Why members have not answered, or not obeyed.
    private final Map<NodeId, String> failures = new HashMap<>();

    private boolean hasChanged;

    RotationRound(MemberContext context, Node node, CaKeeper keeper) {
        this.known = context.knownPeers();
        this.keeper = keeper;
        this.context = context;
        this.members = node.status().members().all().stream().sorted().toList();
    }

    /// Does what [Member#rotateCa] says.
    RotateCaResponse run(RotateCaRequest request) {
        var _ = keeper.ca(); // This refuses a cluster without TLS.
        if (known.isDismissed() || !members.contains(known.self().id())) {
            throw MembershipAdmin.refusal(known.self().name() + " is no member: ask another node");
        }
        if (request.getStage() == RotationStage.UNRECOGNIZED) {
            throw MembershipAdmin.refusal("this node does not know the stage " + request.getStageValue());
        }
        survey();
        boolean cancels = request.hasStage() && request.getStage() == ROTATION_NONE;
        boolean isDone = failures.isEmpty();
        if (isDone && request.hasStage()) {
            isDone = cancels ? cancel(request.getForce()) : advance(request.getStage(), request.getForce());
        }
        return response()
                .setDone(isDone)
                .addAllCertificates(cancels ? ofNewCa() : ofOldCa())
                .build();
    }

    private void survey() {
        Map<NodeId, CompletableFuture<Answer>> asked = new HashMap<>();
        members.forEach(member -> asked.put(member, ask(member, RotationOrder.getDefaultInstance())));
        asked.forEach((member, answer) -> note(member, answer.join()));
    }

    private boolean advance(RotationStage wanted, boolean force) {
        int reached = isRotating() || wanted == ROTATION_DROPPED ? stage().getNumber() : 0;
        if (reached >= wanted.getNumber()) {
            return true;
        }
        if (reached + 1 < wanted.getNumber()) {
            throw MembershipAdmin.refusal("the next step is: lbclient cluster rotate-ca " + STEPS.get(reached + 1));
        }
        List<NodeId> behind = isRotating() ? membersAt(stage -> stage.getNumber() == reached) : members;
        if (behind.stream().anyMatch(member -> !obstacle(member).isEmpty())
                || (wanted == ROTATION_DROPPED && !force && !ofOldCa().isEmpty())) {
            return false;
        }
        RotationOrder.Builder order = RotationOrder.newBuilder().setStage(wanted);
        if (wanted == ROTATION_TRUSTED) {
            order.addAllOutgoingSecrets(collect(RotationReport::getOutgoingSecretsList).stream()
                    .distinct()
                    .toList());
            NodeId source = membersAt(wanted::equals).stream().findFirst().orElse(members.getFirst());
            if (!order(List.of(source), order)) {
                return false;
            }
            order.setNext(report(source).getNext());
        }
        return order(behind, order);
    }

    private boolean cancel(boolean force) {
        if (!isRotating() && stage() == ROTATION_DROPPED) {
            throw MembershipAdmin.refusal("the old CA has been dropped, so there is nothing to cancel");
        }
        if (!membersAt(ROTATION_ISSUED::equals).isEmpty()) {
            throw MembershipAdmin.refusal("nodes have certificates of the new CA already: finish the steps");
        }
        return (force || ofNewCa().isEmpty())
                && order(
                        membersAt(ClusterCa::isUnderWay),
                        RotationOrder.newBuilder().setStage(ROTATION_NONE));
    }

    private boolean order(List<NodeId> receivers, RotationOrder.Builder order) {
        for (NodeId member : receivers) {
            note(member, ask(member, order.build()).join());
            if (failures.containsKey(member)) {
                return false;
            }
            hasChanged = true;
        }
        return true;
    }

    private void note(NodeId member, Answer answer) {
        if (answer.hasRotation() && answer.getRotation().getStage() != RotationStage.UNRECOGNIZED) {
            reports.put(member, answer.getRotation());
        } else {
            failures.put(member, answer.getRefusal());
        }
    }

    private CompletableFuture<Answer> ask(NodeId member, RotationOrder order) {
        return CompletableFuture.supplyAsync(() -> askAndWait(member, order), context.driver())
                .completeOnTimeout(refusal(SILENT), ANSWER_SECONDS, TimeUnit.SECONDS);
    }

    private Answer askAndWait(NodeId member, RotationOrder order) {
        try {
            return member.equals(known.self().id())
                    ? Answer.newBuilder()
                            .setRotation(keeper.answer(order, true))
                            .build()
                    : askOther(member, order);
        } catch (IOException e) {
            return refusal(String.valueOf(e.getMessage()));
        }
    }

    /// A certificate of the old CA proves nothing here. So a key is sent or taken, and a later step
    /// believed, only on a connection on which both sides have proved the new secret (PE10).
    private Answer askOther(NodeId member, RotationOrder order) throws IOException {
        OutboundConnection outbound = awaitConnection(member);
        boolean isProved = SecretHandshake.tryToProve(outbound, keeper.newSecret());
        String unproved = "it does not have the same new cluster secret as "
                + known.self().name();
        if (!isProved && order.getStageValue() > ROTATION_BEGUN.getNumber()) {
            return refusal(unproved);
        }
        Answer.Builder answer = outbound.ask(Question.newBuilder().setRotation(order)).toBuilder();
        RotationReport report = answer.getRotation();
        if (isProved || !answer.hasRotation()) {
            return answer.build();
        }
        String obstacle = report.getObstacle().isEmpty() ? unproved : report.getObstacle();
        if (keeper.ca().next().isPresent()) {
            return refusal(obstacle);
        }
        if (ClusterCa.isUnderWay(report.getStage()) && keeper.newSecret().isPresent()) {
            answer.getRotationBuilder().setObstacle(obstacle);
        }
        return answer.build();
    }

    /// A member may just be dialled again, after its start or after a CA was dropped.
    private OutboundConnection awaitConnection(NodeId member) throws IOException {
        for (int look = 1; ; look++) {
            Optional<OutboundConnection> open = context.peers()
                    .find(member)
                    .map(ConnectedPeers.ConnectedPeer::outbound)
                    .filter(outbound -> !outbound.connection().ended().isDone());
            if (open.isPresent()) {
                return open.get();
            }
            if (look == LOOKS || !context.driver().pause(LOOK_MILLIS)) {
                throw new IOException(SILENT);
            }
        }
    }

    private static Answer refusal(String reason) {
        return Answer.newBuilder().setRefusal(reason).build();
    }

    private RotationReport report(NodeId member) {
        return reports.getOrDefault(member, RotationReport.getDefaultInstance());
    }

    private boolean isRotating() {
        return reports.values().stream().anyMatch(report -> ClusterCa.isUnderWay(report.getStage()));
    }

    /// The end of the last rotation counts as the start of one that other members have begun.
    private RotationStage stageOf(NodeId member) {
        RotationStage stage = report(member).getStage();
        boolean isEarly =
                isRotating() && reports.values().stream().noneMatch(other -> other.getStage() == ROTATION_ISSUED);
        return stage == ROTATION_DROPPED && isEarly ? ROTATION_NONE : stage;
    }

    /// The stage that all members which answer have reached.
    private RotationStage stage() {
        return reports.keySet().stream()
                .map(this::stageOf)
                .min(Comparator.naturalOrder())
                .orElse(ROTATION_NONE);
    }

    private List<NodeId> membersAt(Predicate<RotationStage> wanted) {
        return members.stream().filter(member -> wanted.test(stageOf(member))).toList();
    }

    private String obstacle(NodeId member) {
        RotationReport report = report(member);
        boolean hasOtherCa = stage() == ROTATION_TRUSTED
                && !report.getFingerprint().equals(keeper.ca().newest().fingerprint());
        return failures.getOrDefault(member, hasOtherCa ? OTHER_CA : report.getObstacle());
    }

    private List<ShownCertificate> ofNewCa() {
        return unreplaced(collect(RotationReport::getNewCertificatesList), List.of());
    }

    private List<ShownCertificate> ofOldCa() {
        return unreplaced(
                collect(RotationReport::getOldCertificatesList), collect(RotationReport::getNewCertificatesList));
    }

    private <T> List<T> collect(Function<RotationReport, List<T>> part) {
        return reports.values().stream().map(part).flatMap(List::stream).toList();
    }

    /// Returns each old certificate once that is still connected, or whose user has not shown a new
    /// one since.
    static List<ShownCertificate> unreplaced(List<ShownCertificate> old, List<ShownCertificate> fresh) {
        Map<String, Long> renewedMillis = fresh.stream()
                .collect(Collectors.toMap(ShownCertificate::getUser, ShownCertificate::getSeenMillis, Math::max));
        Map<String, ShownCertificate> left = new TreeMap<>();
        old.stream()
                .filter(each ->
                        each.getConnected() || each.getSeenMillis() > renewedMillis.getOrDefault(each.getUser(), -1L))
                .sorted(Comparator.comparing(ShownCertificate::getConnected)
                        .thenComparingLong(ShownCertificate::getSeenMillis))
                .forEach(each -> left.put(each.getUser() + " " + each.getFingerprint(), each));
        return List.copyOf(left.values());
    }

    private RotateCaResponse.Builder response() {
        ClusterCa ca = keeper.ca();
        RotateCaResponse.Builder response = RotateCaResponse.newBuilder()
                .setChanged(hasChanged)
                .setStage(stage())
                .addAllTrusted(ca.trusted().stream().map(Certificates::pem).toList())
                .addAllDropped(ca.dropped().stream().map(Certificates::pem).toList())
                .setFingerprint(ca.newest().fingerprint());
        membersAt(stage -> stage != ROTATION_NONE).stream()
                .mapToLong(member -> report(member).getBegunRevision())
                .min()
                .ifPresent(response::setBegunRevision);
        for (NodeId member :
                members.stream().sorted(Comparator.comparing(known::name)).toList()) {
            NodeRotation.Builder node =
                    response.addNodesBuilder().setName(known.name(member)).setObstacle(obstacle(member));
            if (reports.containsKey(member)) {
                node.setStage(stageOf(member));
            }
        }
        return response;
    }
}
