package dev.longboat.peers;

import dev.longboat.api.NotLeadingException;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Claim;
import dev.longboat.proto.peers.Hello;
import dev.longboat.proto.peers.Question;
import dev.longboat.proto.peers.Welcome;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.util.Optional;

/// Brings messages to the node, and questions to those who answer them. Immutable.
record Dispatcher(
        MemberContext context,
        Handshaker handshaker,
        TicketIssuer ticketIssuer,
        ReplicaCheck replicaCheck,
        ExitDetector exitDetector,
        CaKeeper caKeeper)
        implements InboundConnection.Handler {
    @Override
    public void take(NodeId from, byte[] message) {
        context.peers().traffic(from).receivedBytes().add(message.length);
        context.health().node().ifPresent(node -> node.receive(from, message));
    }

    @Override
    public Answer.Builder answer(Question question, InboundConnection from) {
        Answer.Builder answer = Answer.newBuilder();
        boolean isMember = from.sender().isPresent();
        try {
            return switch (question.getKindCase()) {
                case HELLO -> {
                    answer.setHello(handshaker.answer(question.getHello(), from));
                    exitDetector.noteInbound(from);
                    yield answer;
                }
                case PROOF ->
                    answer.setProof(SecretHandshake.respond(question.getProof(), from.connection(), secret()));
                case CLAIM -> answer.setWelcome(welcome(question.getClaim(), from));
                case CHANGE ->
                    isMember
                            ? answer.setChanged(new MembershipAdmin(context).make(question.getChange()))
                            : answer.setRefusal("only a member may ask for a change");
                case VACUUM ->
                    isMember
                            ? answer.setVacuum(new ClusterVacuum(context).here(question.getVacuum()))
                            : answer.setRefusal("only a member may ask for a vacuum");
                case HASH, COMPARED ->
                    isMember ? replicaCheck.answer(question) : answer.setRefusal("only a member may compare replicas");
                case ROTATION ->
                    isMember
                            ? answer.setRotation(caKeeper.answer(
                                    question.getRotation(), from.connection().isSecretProved()))
                            : answer.setRefusal("only a member may replace the CA");
                case KIND_NOT_SET -> answer.setRefusal("this node does not know the question: upgrade it");
            };
        } catch (NotLeadingException e) {
            return answer.setPerhapsChanged(e.perhapsDone());
        } catch (DuplicateGuard.Refusal e) {
            return answer.setRefusal(String.valueOf(e.getMessage())).setDuplicate(e.isFinal());
        } catch (IOException | RefusedException | IllegalArgumentException e) {
            return answer.setRefusal(String.valueOf(e.getMessage()));
        }
    }

    private Optional<ClusterSecret> secret() {
        return context.transport().secret().filter(_ -> !context.transport().hasRetiredSecret());
    }

    /// The hello is made first: if it names a cluster, this node has its authority by then.
    private Welcome.Builder welcome(Claim claim, InboundConnection from) throws IOException {
        if (from.connection().isSecretProved()) {
            Hello.Builder hello = handshaker.hello();
            return ticketIssuer.welcome().setHello(hello);
        }
        return ticketIssuer.honour(claim).setHello(handshaker.hello());
    }
}
