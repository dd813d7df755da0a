package dev.longboat.cli.verbs.history;

import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Reverted;
import dev.longboat.api.View;
import dev.longboat.cli.output.Facts;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import java.util.Base64;
import java.util.Optional;

/// Adds the JSON fields that `revert KEY` has about its one key, beside the counts that every
/// revert has. Confined to the main thread.
record RevertedKey(LongboatClient client, Key key) {
    /// Adds what a revert to a revision would do.
    void addPlan(Facts facts, Reverted preview, long toRevision) {
        Optional<KeyVersion> now = client.version(key, View.at(preview.revision()));
        facts.number("from_revision", now.map(KeyVersion::revision).orElse(0L));
        client.version(key, View.at(toRevision))
                .ifPresentOrElse(
                        then -> facts.number("to_value_of_revision", then.revision())
                                .number("value_bytes", then.valueBytes()),
                        () -> facts.text("would_be", "deleted"));
    }

    /// Adds the version that a revert has written, or that it has deleted the key.
    void addResult(Facts facts, Reverted reverted) {
        if (reverted.deleted() > 0) {
            facts.number("asked", 1).number("deleted", 1);
            return;
        }
        if (key.isText()) {
            facts.text("key", key.text());
        } else {
            facts.text("key_base64", Base64.getEncoder().encodeToString(key.bytes()));
        }
        written(reverted.revision())
                .ifPresent(version -> facts.number("create_revision", version.createRevision())
                        .number("version", version.version())
                        .number("ordinal", version.ordinal())
                        .number("stamp_ms", version.stampMs())
                        .number("value_bytes", version.valueBytes()));
    }

    /// The revert is done, so a read that fails now must not be reported as its failure.
    private Optional<KeyVersion> written(long revision) {
        try {
            return client.version(key, View.at(revision));
        } catch (LongboatException _) {
            return Optional.empty();
        }
    }
}
