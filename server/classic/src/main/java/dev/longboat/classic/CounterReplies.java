package dev.longboat.classic;

import dev.longboat.api.KeyValue;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Reply;
import dev.longboat.proto.kvs.Tupla;
import dev.longboat.proto.kvs.Versao;
import java.util.Optional;

/// Makes the answers of the counter interface. Immutable.
final class CounterReplies {
    /// The version that stands for a refusal: nothing was done, or the store cannot be reached.
    static final int REFUSED = -1;

    /// The version that says that all versions of a key were removed.
    static final int ALL = 0;

    private CounterReplies() {}

    /// Makes an answer that is only a version.
    static Reply version(int version) {
        return Reply.of(Versao.newBuilder().setVersao(version));
    }

    /// Converts an ordinal into a version, which has 32 bits on this wire. An ordinal that does not
    /// fit becomes [#REFUSED].
    static int version(long ordinal) {
        return ordinal <= Integer.MAX_VALUE ? (int) ordinal : REFUSED;
    }

    /// Makes the answer with one version of a key. May wait for the disk.
    static Reply of(KeyValue pair) {
        return Reply.of(
                new Reply.Bytes(Tupla.CHAVE_FIELD_NUMBER, Texts.bytes(pair.key())),
                new Reply.Bytes(Tupla.VALOR_FIELD_NUMBER, Texts.bytes(pair)),
                new Reply.Fields(
                        Tupla.newBuilder().setVersao(version(pair.version().ordinal()))));
    }

    /// Makes the answer with one version of a key, or a blank one if there is none. May wait for
    /// the disk.
    static Reply of(Optional<KeyValue> pair) {
        return pair.map(CounterReplies::of).orElseGet(CounterReplies::blank);
    }

    /// Makes the blank answer, which says that nothing was found.
    static Reply blank() {
        return Reply.of(Tupla.getDefaultInstance());
    }

    /// Returns the answer that replaces an error in calls that answer with a version.
    static Optional<Reply> versionInPlaceOf(Failure failure) {
        return TimestampReplies.isUnreachable(failure) ? Optional.of(version(REFUSED)) : Optional.empty();
    }

    /// Returns the answer that replaces an error in calls that answer with a value.
    static Optional<Reply> valueInPlaceOf(Failure failure) {
        return TimestampReplies.isUnreachable(failure)
                ? Optional.of(Reply.of(Tupla.newBuilder().setVersao(REFUSED)))
                : Optional.empty();
    }
}
