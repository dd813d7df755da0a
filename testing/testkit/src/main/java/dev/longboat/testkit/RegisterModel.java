package dev.longboat.testkit;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A [KeyModel] for clients that read only the newest version. It forgets the older ones, so orders
/// that end in the same version need to be continued only once. Immutable.
public final class RegisterModel extends KeyModel {
    private RegisterModel() {}

    /// Searches for an order that explains a history. Writes of unknown outcome whose values nobody
    /// has found or expected all get the same value, because no answer can tell them apart.
    public static Verdict<KeyCall, KeyAnswer> check(List<Invocation<KeyCall, KeyAnswer>> history) {
        Set<String> named = new HashSet<>();
        for (Invocation<KeyCall, KeyAnswer> each : history) {
            if (each.input() instanceof KeyCall.Get get && get.ordinalMax() != Long.MAX_VALUE) {
                throw new IllegalArgumentException("an older version is read: " + each);
            }
            if (each.input() instanceof KeyCall.CompareAndSet swap) {
                swap.expected().ifPresent(named::add);
            }
            each.output().flatMap(KeyAnswer::value).ifPresent(named::add);
        }
        String unseen = "unseen";
        while (named.contains(unseen)) {
            unseen += "'";
        }
        String common = unseen;
        return Linearizability.of(new RegisterModel())
                .check(history.stream()
                        .map(each -> each.isKnown() ? each : blurred(each, named, common))
                        .toList());
    }

    private static Invocation<KeyCall, KeyAnswer> blurred(
            Invocation<KeyCall, KeyAnswer> asked, Set<String> named, String common) {
        KeyCall call = asked.input();
        if (call instanceof KeyCall.Put put && !named.contains(put.value())) {
            call = new KeyCall.Put(common);
        } else if (call instanceof KeyCall.CompareAndSet swap && !named.contains(swap.value())) {
            call = new KeyCall.CompareAndSet(swap.expected(), common);
        }
        return new Invocation<>(asked.client(), call, asked.output(), asked.invoked(), asked.returned());
    }

    @Override
    public Optional<Versions> step(Versions before, KeyCall call, Optional<KeyAnswer> told) {
        return super.step(before, call, told).map(Versions::withoutOlder);
    }
}
