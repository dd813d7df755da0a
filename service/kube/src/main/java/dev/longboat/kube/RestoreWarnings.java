package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.RestorePlan.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds what Kubernetes' admission would have refused, and what else people must know before a
/// restore. Immutable; holds nothing.
final class RestoreWarnings {
    private static final int NAMED_MAX = 20;

    /// A cluster IP or a node port, with what is said if it is taken.
    private record Address(Reason ifTaken, String value) {}

    private RestoreWarnings() {}

    static List<Notice> of(Storage storage, long moment, List<Step> steps) {
        if (steps.isEmpty()) {
            return List.of();
        }
        List<ObjectKey> keys = steps.stream().map(step -> step.object().key()).toList();
        Set<Notice> warnings = new LinkedHashSet<>(List.of(Reason.NO_ADMISSION.of()));
        named(keys, "secrets", "serviceaccounts", "rolebindings", "clusterrolebindings")
                .ifPresent(names -> warnings.add(Reason.CREDENTIALS.of(names)));
        named(keys, "persistentvolumeclaims", "persistentvolumes")
                .ifPresent(names -> warnings.add(Reason.VOLUMES.of(names)));
        addConflicts(
                storage,
                moment,
                steps.stream()
                        .map(Step::object)
                        .filter(object -> object.key().isIn(ObjectKey.SERVICES))
                        .toList(),
                warnings);
        return List.copyOf(warnings);
    }

    /// Names the first objects of each of some kinds.
    private static Optional<String> named(List<ObjectKey> keys, String... folders) {
        return Stream.of(folders)
                .flatMap(folder -> namedIn(keys, folder).stream())
                .reduce((one, other) -> one + ", " + other);
    }

    private static Optional<String> namedIn(List<ObjectKey> keys, String folder) {
        List<String> names = keys.stream()
                .filter(key -> key.isIn(folder))
                .map(ObjectKey::toString)
                .toList();
        String first = names.stream().limit(NAMED_MAX).collect(Collectors.joining(", "));
        String more = names.size() > NAMED_MAX ? ", +" + (names.size() - NAMED_MAX) : "";
        return names.isEmpty() ? Optional.empty() : Optional.of(first + more);
    }

    private static void addConflicts(Storage storage, long moment, List<Candidate> services, Set<Notice> warnings) {
        if (services.isEmpty()) {
            return;
        }
        Map<Address, ObjectKey> holders = new HashMap<>();
        try (Stream<Version> present = storage.range(ObjectKey.SERVICES + "/", 0, true)) {
            present.forEach(version -> ObjectKey.parse(version.key())
                    .ifPresent(key -> addresses(version, warnings).forEach(address -> holders.put(address, key))));
        }
        for (Candidate object : services) {
            ObjectKey service = object.key();
            for (Address address : storage.get(service.key(), Math.max(moment, object.revision()))
                    .map(old -> addresses(old, warnings))
                    .orElse(List.of())) {
                ObjectKey holder = holders.getOrDefault(address, service);
                if (!holder.equals(service)) {
                    warnings.add(address.ifTaken().of(address.value(), service, holder));
                }
            }
        }
    }

    private static List<Address> addresses(Version version, Set<Notice> warnings) {
        KubeObject service = KubeObject.of(version);
        if (!service.isReadable()) {
            warnings.add(Reason.UNCHECKED.of());
        }
        List<Address> addresses = new ArrayList<>();
        addresses.add(new Address(Reason.IP_TAKEN, service.text("/spec/clusterIP")));
        service.tree()
                .at("/spec/clusterIPs")
                .forEach(ip -> addresses.add(new Address(Reason.IP_TAKEN, ip.asString(""))));
        addresses.add(new Address(Reason.PORT_TAKEN, service.text("/spec/healthCheckNodePort")));
        service.tree()
                .at("/spec/ports")
                .forEach(port -> addresses.add(
                        new Address(Reason.PORT_TAKEN, port.path("nodePort").asString(""))));
        addresses.removeIf(
                address -> address.value().isEmpty() || address.value().equals("None"));
        return addresses;
    }
}
