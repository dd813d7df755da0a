package dev.longboat.kube;

import com.google.protobuf.ByteString;
import dev.longboat.kube.Notice.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Leaves out the values that the API server can probably no longer read, because one of them makes
/// every list of its kind fail (KU4). Its configuration is unknown here, so the living values are
/// the evidence: a format counts as given up if none has it, and a later write has another.
/// In another cluster the name of a key proves nothing. Confined to one thread.
record Readability(Draft draft) {
    private static final Pattern ENCRYPTED = Pattern.compile("k8s:enc:(\\w+:\\w+:[^:]*(?::[\\w.+/-]+)*):");
    private static final Pattern PRERELEASE = Pattern.compile(".*v\\d+(alpha|beta)\\d+");
    private static final int HEADER_BYTES_MAX = 512;
    private static final int KMS_KEY_FIELD = 2;

    private record Format(String folder, String name) {}

    void check() {
        Map<Format, List<Candidate>> byFormat = new LinkedHashMap<>();
        LongPredicate isForeign = foreignRevisions();
        for (Step step : draft.steps().stream().filter(Step::isWhole).toList()) {
            Version version = draft.version(step.object());
            KubeObject object = KubeObject.of(version);
            if (object.hasNotice(Reason.MALFORMED)) {
                draft.leave(step.key(), Reason.DAMAGED.of());
            } else if (object.hasNotice(Reason.ENCRYPTED) && isForeign.test(version.revision())) {
                draft.leave(step.key(), Reason.FOREIGN_KEY.of(format(step.key(), version, object)));
            } else if (isOfDroppedVersion(step.key(), object)) {
                draft.leave(step.key(), Reason.VERSION_DROPPED.of(object.text("/apiVersion")));
            } else {
                Format format = new Format(step.key().folder(), format(step.key(), version, object));
                byFormat.computeIfAbsent(format, _ -> new ArrayList<>()).add(step.object());
            }
        }
        byFormat.forEach((format, objects) -> successor(
                        format.name(), Collections.max(objects, Comparator.comparingLong(Candidate::revision)))
                .ifPresent(other -> objects.forEach(
                        object -> draft.leave(object.key(), Reason.FORMAT_RETIRED.of(format.name(), other)))));
    }

    /// Tells the revisions that another cluster has written. A copy may have followed several.
    private LongPredicate foreignRevisions() {
        Optional<String> target = draft.target.currentOf(CopyState.KUBE_SYSTEM).map(CopyState::identity);
        LongFunction<Optional<Version>> system = revision -> draft.source.get(CopyState.KUBE_SYSTEM.key(), revision);
        LongPredicate wasAnother = revision -> system.apply(Math.max(draft.moment, revision))
                .map(KubeObject::of)
                .filter(then -> then.isReadable() && !target.equals(Optional.of(then.uid())))
                .isPresent();
        if (!system.apply(0).map(CopyState::identity).equals(target)) {
            return _ -> true;
        }
        return wasAnother.test(draft.moment) ? wasAnother : _ -> false;
    }

    /// The name of a key may have colons, and so may the random bytes after it.
    private static boolean isSame(String format, String other) {
        return format.equals(other)
                || (!format.startsWith("kms:v2:")
                        && (format.startsWith(other + ":") || other.startsWith(format + ":")));
    }

    private boolean isOfDroppedVersion(ObjectKey key, KubeObject object) {
        JsonNode versions = draft.definitionOf(key).tree().at("/spec/versions");
        return object.isReadable()
                && !versions.isEmpty()
                && versions.valueStream()
                        .noneMatch(it -> object.text("/apiVersion")
                                .endsWith("/" + it.path("name").asString("")));
    }

    /// Returns the format that has taken the place of that of an object, if any has.
    private Optional<String> successor(String format, Candidate object) {
        ObjectKey key = object.key();
        Version newest = null;
        try (Stream<Version> living = draft.target.currentIn(key.folder() + "/")) {
            for (Iterator<Version> each = living.iterator(); each.hasNext(); ) {
                Version version = each.next();
                if (isSame(format, format(key, version, KubeObject.of(version)))) {
                    return Optional.empty();
                }
                newest = newest == null || version.revision() > newest.revision() ? version : newest;
            }
        }
        return (newest == null ? lastDeleted(key.folder()) : Optional.of(newest))
                .filter(witness -> !isOlder(witness, object))
                .map(witness -> format(key, witness, KubeObject.of(witness)))
                .filter(other -> !isSame(format, other));
    }

    private boolean isOlder(Version witness, Candidate object) {
        return draft.source.historyPage(witness.key(), object.revision(), 1).stream()
                .anyMatch(earlier -> Arrays.equals(earlier.value(), witness.value()));
    }

    /// Where nothing lives, the value that was deleted last is the best evidence.
    private Optional<Version> lastDeleted(String folder) {
        List<Version> changes = new ArrayList<>();
        draft.source.forEachLastChange(folder + "/", _ -> true, changes::add);
        return changes.stream()
                .filter(Version::isDelete)
                .max(Comparator.comparingLong(Version::revision))
                .flatMap(delete -> draft.source.historyPage(delete.key(), delete.revision(), 1).stream()
                        .findFirst());
    }

    /// Names the provider and key of a value, or a built-in API version that may be removed.
    private static String format(ObjectKey key, Version version, KubeObject object) {
        if (object.isReadable()) {
            String apiVersion = object.text("/apiVersion");
            return key.definition().isEmpty() && PRERELEASE.matcher(apiVersion).matches() ? apiVersion : "identity";
        }
        ByteString value = ByteString.copyFrom(version.value());
        Matcher header = ENCRYPTED.matcher(
                value.substring(0, Math.min(value.size(), HEADER_BYTES_MAX)).toStringUtf8());
        if (!header.lookingAt()) {
            return "?";
        }
        return header.group(1).startsWith("kms:v2:")
                ? header.group(1) + ":"
                        + WirePart.field(WirePart.fields(value.substring(header.end())), KMS_KEY_FIELD)
                                .toStringUtf8()
                : header.group(1);
    }
}
