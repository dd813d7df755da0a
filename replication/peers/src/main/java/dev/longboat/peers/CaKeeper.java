package dev.longboat.peers;

import static dev.longboat.proto.v1.RotationStage.ROTATION_BEGUN;
import static dev.longboat.proto.v1.RotationStage.ROTATION_DROPPED;
import static dev.longboat.proto.v1.RotationStage.ROTATION_ISSUED;
import static dev.longboat.proto.v1.RotationStage.ROTATION_NONE;
import static dev.longboat.proto.v1.RotationStage.ROTATION_TRUSTED;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.peers.internal.CaSource;
import dev.longboat.proto.peers.RotationOrder;
import dev.longboat.proto.peers.RotationReport;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.RotationStage;
import dev.longboat.proto.v1.ShownCertificate;
import dev.longboat.raft.Node;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/// Holds the [ClusterCa] of this node, and takes the steps that a [RotationRound] orders. A step is
/// first made durable, and then put into effect, which a start or the next order does again if it
/// was cut off. Safe for concurrent use; the lock is held while files are written.
final class CaKeeper implements CaSource {
    private static final System.Logger LOGGER = System.getLogger(CaKeeper.class.getName());

    /// So many certificates of each CA fit into one frame.
    private static final int REPORTED_MAX = 180;

    private final CaFiles files;
    private final MemberContext context;
    private final PeerTransport transport;

    @GuardedBy("this")
    private Optional<Ports> ports = Optional.empty();

    @GuardedBy("this")
    private boolean isInEffect;

    @GuardedBy("this")
    private boolean closed;

    CaKeeper(MemberContext context) {
        this.context = context;
        this.files = new CaFiles(context.directory());
        this.transport = context.transport();
    }

    /// @throws dev.longboat.calls.RefusedException when the cluster has no TLS
    ClusterCa ca() {
        return transport.ca().orElseThrow(() -> MembershipAdmin.refusal("this cluster has no TLS, and so no CA"));
    }

    @Override
    public Authority issuer() {
        return ca().issuer();
    }

    @Override
    public synchronized void attach(Ports next) {
        ports = Optional.of(next);
        try {
            next.follow(issuer(), ca().dropped());
        } catch (IOException e) {
            isInEffect = false;
            LOGGER.log(System.Logger.Level.WARNING, "the ports for clients keep their certificate: " + e.getMessage());
        }
    }

    /// The cluster secret of this node, if it may vouch for the new key.
    Optional<ClusterSecret> newSecret() {
        return transport.secret().filter(ca()::isNew);
    }

    /// Takes a step unless it has been taken, and reports the state.
    ///
    /// @param isSecretProved whether the sender has proved the secret of this node
    /// @throws IOException with the reason why the step is refused or has failed
    synchronized RotationReport answer(RotationOrder order, boolean isSecretProved) throws IOException {
        Node node = context.health()
                .node()
                .filter(_ -> !closed)
                .orElseThrow(() -> new IOException("it is starting or stopping"));
        takeEffect();
        if (!order.hasStage()) {
            return report().build();
        }
        ClusterCa before = ca();
        boolean concernsKey = before.next().isPresent() || order.getStageValue() > ROTATION_BEGUN.getNumber();
        if (concernsKey && !(isSecretProved && newSecret().isPresent())) {
            throw new IOException("this step needs the proof of a new cluster secret");
        }
        if (order.getStage() != before.stage()) {
            enter(advance(before, order, node));
        }
        if (order.hasNext()
                && !CaCodec.decode(order.getNext())
                        .fingerprint()
                        .equals(ca().newest().fingerprint())) {
            throw new IOException(RotationRound.OTHER_CA);
        }
        RotationReport.Builder report = report();
        if (order.getStage() == ROTATION_TRUSTED) {
            report.setNext(CaCodec.encode(ca().newest()));
        }
        return report.build();
    }

    private ClusterCa advance(ClusterCa ca, RotationOrder order, Node node) throws IOException {
        RotationStage wanted = order.getStage();
        if (wanted == ROTATION_BEGUN && !ca.isRotating()) {
            return ca.begin(transport.secret(), node.store().revision());
        }
        if (wanted == ROTATION_TRUSTED && ca.stage() == ROTATION_BEGUN) {
            return ca.trust(
                    order.hasNext() ? CaCodec.decode(order.getNext()) : PeerTls.newAuthority(context.clock()),
                    order.getOutgoingSecretsList());
        }
        if (wanted == ROTATION_ISSUED && ca.stage() == ROTATION_TRUSTED) {
            return ca.issue();
        }
        if (wanted == ROTATION_DROPPED && ca.stage() == ROTATION_ISSUED) {
            return ca.drop();
        }
        if (wanted == ROTATION_NONE && (ca.stage() == ROTATION_BEGUN || ca.stage() == ROTATION_TRUSTED)) {
            return ca.cancel();
        }
        throw new IOException("it has taken another step meanwhile");
    }

    @GuardedBy("this")
    private void enter(ClusterCa next) throws IOException {
        PeerTls tls = PeerTls.of(next, context.self().name(), context.clock());
        boolean dropsOne = next.trusted().size() < ca().trusted().size();
        context.book().update(known -> known.withIssuedTickets(List.of()));
        files.commit(next);
        isInEffect = false;
        transport.use(tls);
        if (dropsOne) {
            transport.closeUnproved();
        }
        LOGGER.log(
                System.Logger.Level.INFO,
                "rotate-ca: this node is at " + next.stage() + ", and its newest CA is "
                        + next.newest().fingerprint());
        takeEffect();
    }

    @GuardedBy("this")
    private void takeEffect() throws IOException {
        if (!isInEffect) {
            files.publish(ca());
            if (ports.isPresent()) {
                ports.get().follow(issuer(), ca().dropped());
            }
            isInEffect = true;
        }
    }

    @GuardedBy("this")
    private RotationReport.Builder report() {
        ClusterCa ca = ca();
        RotationReport.Builder report = RotationReport.newBuilder()
                .setStage(ca.stage())
                .setFingerprint(ca.newest().fingerprint())
                .setObstacle(obstacle(ca))
                .addAllOutgoingSecrets(ca.oldSecrets())
                .setBegunRevision(ca.begunRevision());
        if (ca.isRotating()) {
            List<ShownCertificate> fresh = ca.next().isPresent() ? shown(ca.newest()) : List.of();
            RotationRound.unreplaced(shown(ca.current()), fresh).stream()
                    .limit(REPORTED_MAX)
                    .forEach(report::addOldCertificates);
            fresh.stream().limit(REPORTED_MAX).forEach(report::addNewCertificates);
        }
        return report;
    }

    @GuardedBy("this")
    private List<ShownCertificate> shown(Authority issuer) {
        return ports.map(it -> it.shown(issuer.own().certificate())).orElse(List.of());
    }

    @GuardedBy("this")
    private String obstacle(ClusterCa ca) {
        if (ca.isRotating() && newSecret().isEmpty()) {
            return (transport.secret().isEmpty() ? "it has no" : "it has an old")
                    + " cluster secret: restart it with the new one in --cluster-secret-file";
        }
        X509Certificate old = ca.current().own().certificate();
        if (ca.stage() == ROTATION_ISSUED
                && ports.stream().anyMatch(it -> Certificates.isSignedBy(it.certificate(), old))) {
            return "its --tls-cert is from the old CA: replace that file";
        }
        NodeState state = context.health().state();
        return state.getReady() ? "" : "it is not ready: " + state.getTrouble();
    }

    /// Returns what the status of the cluster must mention. Never blocks.
    List<String> warnings() {
        if (transport.hasRetiredSecret()) {
            return List.of(context.self().name() + " has a cluster secret that has been replaced.");
        }
        return transport.ca().filter(ClusterCa::isRotating).isPresent()
                ? List.of("The CA is being replaced: see lbclient cluster rotate-ca.")
                : List.of();
    }

    /// Writes the files anew if they are damaged or missing, and tells if they were.
    synchronized boolean repair() throws IOException {
        if (transport.ca().isEmpty() || files.areSound(ca())) {
            return false;
        }
        files.keep(ca());
        return true;
    }

    /// Waits for a step that is being taken, and takes no more.
    synchronized void close() {
        closed = true;
    }
}
