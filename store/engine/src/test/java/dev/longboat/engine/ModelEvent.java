package dev.longboat.engine;

import dev.longboat.api.KeyVersion;
import dev.longboat.api.View;

/// Something that happened to a key of a [StoreModel]. Immutable.
sealed interface ModelEvent {
    long revision();

    long ordinal();

    long stamp();

    String author();

    /// Whether a view sees it, unless something newer hides it.
    default boolean isWithin(View view) {
        boolean seen = view.revision() == 0 || revision() <= view.revision();
        return seen
                && switch (view.bound()) {
                    case View.Unbounded _ -> true;
                    case View.OrdinalMax(long ordinal) -> ordinal() <= ordinal;
                    case View.StampMax(long stamp) -> stamp() <= stamp;
                };
    }

    /// The key got a value.
    record Put(KeyVersion version, byte[] value) implements ModelEvent {
        @Override
        public long revision() {
            return version.revision();
        }

        @Override
        public long ordinal() {
            return version.ordinal();
        }

        @Override
        public long stamp() {
            return version.stampMs();
        }

        @Override
        public String author() {
            return version.author();
        }
    }

    /// The key was deleted.
    record Delete(long revision, long ordinal, long stamp, String author) implements ModelEvent {}

    /// The events of revisions `from` to `to` are gone for reads that begin now or later.
    record Removal(long revision, long ordinal, long stamp, String author, long from, long to) implements ModelEvent {
        boolean isTrim() {
            return from == 0;
        }
    }
}
