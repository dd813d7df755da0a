package dev.longboat.console;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.survey.Survey;
import java.util.List;
import java.util.Optional;

/// The prefixes that an answer leaves out, because their history does not reach back to its moment.
/// If nothing else would remain, none is left out, and the store refuses. Immutable.
record LeftOut(List<Key> prefixes) {
    /// Returns those of a call that leaves them out only with `skip_forgotten`.
    static LeftOut ifAsked(Question question, long revision) {
        KeyRange keys = question.keys();
        boolean skips = question.flag("skip_forgotten");
        return among(keys, skips ? question.store().prefixHorizons().forgottenAt(keys, revision) : List.of());
    }

    /// Returns those of a list, which leaves them out by itself.
    static LeftOut of(Survey survey, byte[] folder) {
        LeftOut out = among(KeyRange.prefix(folder), survey.leftOut(folder));
        survey.requireKept(folder, out.prefixes);
        return out;
    }

    private static LeftOut among(KeyRange keys, List<Key> forgotten) {
        return new LeftOut(keys.without(forgotten).isEmpty() ? List.of() : forgotten);
    }

    /// Returns the field `left_out` of an answer.
    Optional<List<PrefixName>> shown() {
        return Json.ifAny(prefixes.stream().map(it -> PrefixName.of(it.bytes())));
    }
}
