package dev.longboat.cli.process;

import dev.longboat.cli.language.Phrase;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The command line asks for something that is not possible. The phrase explains it in the user's
/// language, and the exception's message in English. Immutable.
public final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Phrase phrase;

    public UsageException(String english, Object... arguments) {
        this(Phrase.of(english, arguments));
    }

    private UsageException(Phrase phrase) {
        super(phrase.toString());
        this.phrase = phrase;
    }

    /// Refuses the command line if something is wrong with it.
    ///
    /// @param arguments may be null only if nothing is wrong
    public static void refuseIf(boolean isWrong, String english, @Nullable Object... arguments) {
        if (isWrong) {
            Object[] given = new Object[arguments.length];
            Arrays.setAll(given, i -> Objects.requireNonNull(arguments[i]));
            throw new UsageException(english, given);
        }
    }

    /// Refuses an argument that was given to a form of a verb which has no use for it.
    public static void refuseArgument(boolean isGiven, Object form, @Nullable Object argument) {
        refuseIf(isGiven, "%s takes no %s", form, argument);
    }

    /// Returns an argument that must have been given.
    public static <T> T required(@Nullable T argument, String label) {
        if (argument == null) {
            throw new UsageException("missing: %s", label);
        }
        return argument;
    }

    /// Refuses a negative `--limit`, if one was given.
    public static void requireLimit(@Nullable Number limit) {
        refuseIf(limit != null && limit.longValue() < 0, "--limit: a limit is never negative: %d", limit);
    }

    /// Refuses a number that no revision has, if one was given.
    public static void requireRevision(String place, @Nullable Long revision) {
        refuseIf(revision != null && revision < 1, "%s: revisions begin at 1, not at %d", place, revision);
    }

    /// Like [#requireRevision], where 0 stands for none.
    public static void requireRevisionOrZero(String place, long revision) {
        refuseIf(revision < 0, "%s: a revision is never negative: %d", place, revision);
    }

    /// Returns the exception for a word that is not one of the known ones.
    public static UsageException noneOf(String place, Object[] known, String word) {
        String words = Arrays.stream(known).map(Object::toString).collect(Collectors.joining(", "));
        return new UsageException("%s: expected one of %s but was '%s'", place, words, word);
    }

    /// Returns this exception with a place, such as `move.txn:3`, before its message.
    public UsageException at(Object place) {
        return new UsageException("%s: %s", place, phrase);
    }

    public Phrase phrase() {
        return phrase;
    }
}
