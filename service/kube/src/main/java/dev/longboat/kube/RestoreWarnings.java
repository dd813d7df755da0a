package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.RestorePlan.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Finds what Kubernetes' admission would have refused, and what else people must know before a
/// restore. Immutable; holds nothing.
final class RestoreWarnings {

    /// A cluster IP or a node port, with what is said if it is taken.
    private record Address(Reason ifTaken, String value) {}

    private RestoreWarnings() {}

    static List<Notice> of(Draft draft) {
        List<Step> steps = draft.steps();
        if (steps.isEmpty()) {
            return List.of();
        }
        Set<Notice> warnings = new LinkedHashSet<>(List.of(Reason.NO_ADMISSION.of()));
        named(steps, ObjectKey.SECRETS, "serviceaccounts", "rolebindings", "clusterrolebindings")
                .ifPresent(names -> warnings.add(Reason.CREDENTIALS.of(names)));
        for (Step step : draft.stepsIn("clusterrolebindings", "rolebindings", "clusterroles", "roles")) {
            rights(step.key(), draft.afterwards(step.key()).tree()).ifPresent(warnings::add);
        }
        List<Step> whole = steps.stream().filter(Step::isWhole).toList();
        named(whole, ObjectKey.CLAIMS, ObjectKey.VOLUMES).ifPresent(names -> warnings.add(Reason.VOLUMES.of(names)));
        List<Step> used =
                steps.stream().filter(RestoreWarnings::changesWhatPodsUse).toList();
        named(used, ObjectKey.CLAIMS, ObjectKey.SECRETS, "configmaps")
                .ifPresent(names -> warnings.add(Reason.RESTART.of(names)));
        addConflicts(draft, warnings);
        return List.copyOf(warnings);
    }

    private static boolean changesWhatPodsUse(Step step) {
        return step.item().action() != Action.RESTORE
                && (step.isWhole()
                        || step.paths().stream()
                                .anyMatch(path -> !path.getFirst().equals(StoredObject.METADATA)));
    }

    /// Names the first objects of each of some kinds.
    private static Optional<String> named(List<Step> steps, String... folders) {
        return Stream.of(folders)
                .map(folder -> ObjectKey.names(steps.stream()
                        .map(Step::key)
                        .filter(key -> key.isIn(folder))
                        .toList()))
                .filter(names -> !names.isEmpty())
                .reduce((one, other) -> one + ", " + other);
    }

    /// Says what a role allows, or who gets which role by a binding.
    private static Optional<Notice> rights(ObjectKey key, JsonNode object) {
        if (!object.path("subjects").isEmpty()) {
            String subjects = object.path("subjects")
                    .valueStream()
                    .map(RestoreWarnings::reference)
                    .collect(Collectors.joining(", "));
            return Optional.of(Reason.GRANTS.of(key, reference(object.path("roleRef")), subjects));
        }
        return object.path("rules")
                .valueStream()
                .map(rule -> words(rule.path("verbs")) + " " + words(rule.path("resources"))
                        + words(rule.path("nonResourceURLs"))
                        + (rule.path("resourceNames").isEmpty() ? "" : " (" + words(rule.path("resourceNames")) + ")"))
                .reduce((one, other) -> one + "; " + other)
                .map(rules -> Reason.ALLOWS.of(key, rules));
    }

    private static String reference(JsonNode to) {
        String namespace = to.path("namespace").asString("");
        return to.path("kind").asString("") + " " + (namespace.isEmpty() ? "" : namespace + "/")
                + to.path("name").asString("");
    }

    private static String words(JsonNode list) {
        return list.valueStream().map(word -> word.asString("")).collect(Collectors.joining(","));
    }

    private static void addConflicts(Draft draft, Set<Notice> warnings) {
        List<ObjectKey> services =
                draft.stepsIn(ObjectKey.SERVICES).stream().map(Step::key).toList();
        if (services.isEmpty()) {
            return;
        }
        Map<Address, ObjectKey> holders = new HashMap<>();
        try (Stream<Version> present = draft.target.currentIn(ObjectKey.SERVICES + "/")) {
            present.forEach(version -> ObjectKey.parse(version.key())
                    .ifPresent(key ->
                            addresses(KubeObject.of(version), warnings).forEach(address -> holders.put(address, key))));
        }
        for (ObjectKey service : services) {
            for (Address address : addresses(draft.afterwards(service), warnings)) {
                ObjectKey holder = holders.computeIfAbsent(address, _ -> service);
                if (!holder.equals(service)) {
                    warnings.add(address.ifTaken().of(address.value(), service, holder));
                }
            }
        }
    }

    private static List<Address> addresses(KubeObject service, Set<Notice> warnings) {
        if (!service.isReadable()) {
            warnings.add(Reason.UNCHECKED.of());
        }
        List<Address> addresses = new ArrayList<>();
        addresses.add(new Address(Reason.IP_TAKEN, service.text("/spec/clusterIP")));
        service.elements("/spec/clusterIPs")
                .forEach(ip -> addresses.add(new Address(Reason.IP_TAKEN, ip.asString(""))));
        addresses.add(new Address(Reason.PORT_TAKEN, service.text("/spec/healthCheckNodePort")));
        service.elements("/spec/ports")
                .forEach(port -> addresses.add(
                        new Address(Reason.PORT_TAKEN, port.path("nodePort").asString(""))));
        addresses.removeIf(
                address -> address.value().isEmpty() || address.value().equals("None"));
        return addresses;
    }
}
