package dev.longboat.calls;

import dev.longboat.access.Access;
import dev.longboat.access.CredentialReview;
import dev.longboat.access.Principal;
import dev.longboat.proto.v1.ChangedCredential;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterChanged;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.RotateCaRequest;
import dev.longboat.proto.v1.RotateCaResponse;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Changes a cluster for a caller of any protocol. Immutable; holds no state.
public final class ClusterChanges {
    private ClusterChanges() {}

    /// Changes the members or the leader for an administrator. The audit trail notes what was done,
    /// and what may have been.
    public static CompletableFuture<ClusterChanged> change(
            CallResources resources, Principal by, ClusterChange change) {
        resources.access().requireAdmin(by, "change the cluster");
        String asked = inWords(change);
        return resources.membership().change(change).whenComplete((changed, thrown) -> {
            if (thrown == null) {
                resources.access().noteClusterChange(by, asked + ": " + changed.getMessage());
            } else if (Failures.ofWrite(thrown).isPerhapsApplied()) {
                resources.access().noteClusterChange(by, asked + ": the outcome is unknown");
            }
        });
    }

    /// Takes a step in the replacement of the CA for an administrator, notes it in the audit trail,
    /// and adds the credentials that have changed meanwhile. The caller is checked only before the
    /// step, which may end their own certificate.
    ///
    /// @param readers runs what waits for the disk
    public static CompletableFuture<RotateCaResponse> rotateCa(
            CallResources resources, Principal by, RotateCaRequest request, Executor readers) {
        Access access = resources.access();
        access.requireAdmin(by, "replace the CA");
        return resources
                .membership()
                .rotateCa(request)
                .thenApplyAsync(
                        response -> {
                            if (response.getChanged()) {
                                access.noteClusterChange(
                                        by,
                                        "rotate-ca: " + (response.getDone() ? "all" : "some") + " nodes are at "
                                                + request.getStage() + ", with the CA " + response.getFingerprint());
                            }
                            long revision = response.hasBegunRevision() ? response.getBegunRevision() : Long.MAX_VALUE;
                            long millis = request.hasSinceMillis() ? request.getSinceMillis() : Long.MAX_VALUE;
                            RotateCaResponse.Builder whole = response.toBuilder();
                            access.review()
                                    .changes(by, revision, millis)
                                    .forEach(it -> whole.addCredentials(encode(it)));
                            return whole.build();
                        },
                        readers);
    }

    private static ChangedCredential encode(CredentialReview.Change change) {
        return ChangedCredential.newBuilder()
                .setKind(change.kind())
                .setName(change.name())
                .setOwner(change.owner())
                .setAuthor(change.version().author())
                .setTimeMillis(change.version().stampMs())
                .build();
    }

    private static String inWords(ClusterChange change) {
        String node = switch (change.getChangeCase()) {
            case ADD -> change.getAdd();
            case PROMOTE -> change.getPromote();
            case REMOVE -> change.getRemove();
            case TRANSFER -> change.getTransfer();
            case CHANGE_NOT_SET ->
                throw new RefusedException(
                        ErrorReason.OPERATION_MISSING, "the request names no change: add, promote, remove or transfer");
        };
        return (change.getChangeCase().name().toLowerCase(Locale.ROOT) + " " + node).strip();
    }
}
