package dev.longboat.kube;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where an object comes from. Kubernetes does not record who deletes, so this is what tells the
/// deletions of one command from those of a neighbour. Immutable.
///
/// @param release that of Helm, or the application of another tool; empty if there is none
/// @param managers the field managers that have declared it, in lower case
record Provenance(String release, Set<String> managers) {
    static final Provenance UNKNOWN = new Provenance("", Set.of());
    static final String HELM = "helm";

    /// The name of a Secret in which Helm records a version of a release.
    static final Pattern HELM_RECORD =
            Pattern.compile("(?<stem>sh\\.helm\\.release\\.v1\\.(?<release>.+)\\.v)(?<version>\\d{1,9})");

    private static final List<String> MARKS = List.of(
            "/metadata/annotations/argocd.argoproj.io~1tracking-id",
            "/metadata/labels/argocd.argoproj.io~1instance",
            "/metadata/labels/kustomize.toolkit.fluxcd.io~1name",
            "/metadata/labels/applyset.kubernetes.io~1part-of",
            "/metadata/labels/app.kubernetes.io~1instance");

    static Provenance of(ObjectKey key, KubeObject object) {
        Matcher record = HELM_RECORD.matcher(key.name());
        String helm = "/metadata/annotations/meta.helm.sh~1release-";
        // All of a release of Helm is marked, so its manager would only tie it to other releases.
        if (record.matches()) {
            return new Provenance(key.namespace() + "/" + record.group("release"), Set.of());
        } else if (!object.text(helm + "name").isEmpty()) {
            return new Provenance(object.text(helm + "namespace") + "/" + object.text(helm + "name"), Set.of());
        }
        String mark = MARKS.stream()
                .map(object::text)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        return new Provenance(mark.split(":", 2)[0], Attribution.authors(object));
    }
}
