package dev.longboat.engine;

import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/// Tells a live copy of etcd, and the undo for Kubernetes, which keys have lost versions in a
/// salvage. The history alone cannot tell those from erased ones, and has no trace of a lost newest
/// one. Confined to one thread.
///
/// The record is the key `.longboat/import/lost/REVISION`, with lines of `KIND:FROM:TO`. The kind
/// is `newest` or `some`. The bounds are hexadecimal, and empty where there is none.
final class CopyLosses implements Consumer<SalvageLoss> {
    private static final String STATE = ".longboat/import/";
    private static final String KUBERNETES = "/registry/namespaces/";

    /// Beyond this size, the record names all keys.
    private static final int BYTES_MAX = 512 << 10;

    private final Set<String> lines = new LinkedHashSet<>();
    private long bytes;

    @Override
    public void accept(SalvageLoss loss) {
        switch (loss.kind()) {
            case LOST, OUTDATED -> loss.keys().ifPresent(keys -> add("newest", keys));
            case UNCERTAIN -> loss.keys().ifPresent(keys -> add(keys.single().isPresent() ? "newest" : "some", keys));
            case HISTORY -> loss.keys().ifPresent(keys -> add("some", keys));
            case LEASE, SETTINGS, USERS, SITE -> {}
        }
    }

    private void add(String kind, KeyRange keys) {
        HexFormat hex = HexFormat.of();
        String line = kind + ":" + hex.formatHex(keys.first()) + ":"
                + keys.end().map(hex::formatHex).orElse("");
        bytes += line.length() + 1;
        lines.add(bytes <= BYTES_MAX ? line : kind + "::");
    }

    /// Writes the record if the store is an unfinished copy, which it knows by an import's lock, or
    /// that of a Kubernetes. There, what the salvage has left as the newest version is the truth
    /// from now on.
    void recordIn(Store store) {
        boolean isCopy = hasKeys(store, STATE + "lock");
        if (!lines.isEmpty() && (isCopy || hasKeys(store, KUBERNETES))) {
            String all = String.join("\n", lines);
            store.put(STATE + "lost/" + store.revision(), isCopy ? all : all.replace("newest:", "some:"));
        }
    }

    private static boolean hasKeys(Store store, String prefix) {
        try (var now = store.snapshot();
                KeyCursor keys = now.keys(KeyRange.prefix(prefix), Order.ASCENDING)) {
            return keys.next();
        }
    }
}
