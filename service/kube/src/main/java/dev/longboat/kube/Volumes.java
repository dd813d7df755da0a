package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.RestorePlan.Action;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks the claims and volumes of a plan, so that it makes Kubernetes delete no data, and names
/// each claim that will be `Lost`. Confined to one thread.
record Volumes(Draft draft) {
    private static final String POLICY = "/spec/persistentVolumeReclaimPolicy";

    void check() {
        draft.stepsIn(ObjectKey.CLAIMS).stream().filter(Step::isWhole).forEach(this::checkClaim);
        draft.stepsIn(ObjectKey.VOLUMES).stream().filter(Step::isWhole).forEach(this::checkVolume);
    }

    static boolean isRetained(KubeObject volume) {
        return volume.text(POLICY).equals("Retain");
    }

    /// Whether Kubernetes was deleting the storage of a volume.
    static boolean isReclaimed(KubeObject volume) {
        return volume.text(POLICY).equals("Delete")
                && volume.text("/status/phase").equals("Released");
    }

    private static Optional<ObjectKey> volumeOf(KubeObject claim) {
        return Optional.of(claim.text("/spec/volumeName"))
                .filter(name -> !name.isEmpty())
                .map(name -> new ObjectKey(ObjectKey.VOLUMES, "", name));
    }

    private void checkClaim(Step step) {
        ObjectKey key = step.key();
        KubeObject claim = draft.read(step.object());
        Optional<ObjectKey> lacking = volumeOf(claim).filter(volume -> !canBind(draft.afterwards(volume), claim));
        if (step.item().action() == Action.REPLACE) {
            checkReplacement(key, claim, lacking);
        } else if (lacking.isPresent() && canComeBack(lacking.get(), claim)) {
            draft.add(step.with(
                    Reason.VOLUME_DELETED.of(lacking.get().name(), lacking.get().command("restore"))));
        } else if (lacking.isPresent() && isOfStatefulSet(key)) {
            draft.leave(key, Reason.CLAIM_MADE_ANEW.of(lacking.get().name()));
        } else if (lacking.isPresent()) {
            draft.add(step.with(Reason.CLAIM_LOST.of(lacking.get().name())));
        }
    }

    /// The volume of the new claim is released, and the old claim must find its own again.
    private void checkReplacement(ObjectKey key, KubeObject claim, Optional<ObjectKey> lacking) {
        KubeObject present = draft.living(key);
        if (!claim.isReadable() || !present.isReadable()) {
            draft.leave(key, Reason.NOT_COMPARABLE.of());
        } else if (lacking.isPresent()) {
            draft.leave(key, Reason.NEEDS.of(lacking.get()));
        } else {
            Stream.of(present, claim)
                    .flatMap(each -> volumeOf(each).stream())
                    .filter(volume -> !isRetained(draft.afterwards(volume)))
                    .findFirst()
                    .ifPresent(volume -> draft.leave(key, Reason.NOT_RETAINED.of(volume.name())));
        }
    }

    private static boolean canBind(KubeObject volume, KubeObject claim) {
        String holder = volume.text("/spec/claimRef/uid");
        return !volume.equals(KubeObject.ABSENT) && (holder.isEmpty() || holder.equals(claim.uid()));
    }

    private boolean canComeBack(ObjectKey volume, KubeObject claim) {
        return draft.source
                .history(volume.key(), Long.MAX_VALUE)
                .filter(version -> !version.isDelete())
                .limit(1)
                .map(KubeObject::of)
                .anyMatch(last -> isRetained(last) && canBind(last, claim));
    }

    /// Such a claim is called `TEMPLATE-SET-NUMBER`, and both names may have dashes.
    private boolean isOfStatefulSet(ObjectKey claim) {
        String name = claim.name().replaceFirst("-\\d+$", "");
        return !name.equals(claim.name())
                && IntStream.range(1, name.length() - 1)
                        .filter(dash -> name.charAt(dash) == '-')
                        .mapToObj(dash -> new ObjectKey("statefulsets", claim.namespace(), name.substring(dash + 1)))
                        .anyMatch(set -> draft.afterwards(set)
                                .elements("/spec/volumeClaimTemplates")
                                .anyMatch(it ->
                                        name.equals(it.at("/metadata/name").asString("") + "-" + set.name())));
    }

    /// Returns the claim without which a volume would be reclaimed at once.
    static Optional<ObjectKey> neededClaim(KubeObject volume) {
        return isRetained(volume) || volume.text("/spec/claimRef/uid").isEmpty()
                ? Optional.empty()
                : Optional.of(new ObjectKey(
                        ObjectKey.CLAIMS, volume.text("/spec/claimRef/namespace"), volume.text("/spec/claimRef/name")));
    }

    private void checkVolume(Step step) {
        KubeObject volume = draft.afterwards(step.key());
        neededClaim(volume)
                .filter(claim -> !draft.uidAfterwards(claim).equals(Optional.of(volume.text("/spec/claimRef/uid"))))
                .ifPresent(claim -> draft.leave(step.key(), Reason.NEEDS.of(claim)));
    }
}
