package dev.longboat.cli.run;

import dev.longboat.api.BackupException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.cli.contexts.ContextException;
import dev.longboat.cli.contexts.Target;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.output.UnfitOutputException;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.Host;
import dev.longboat.client.LongboatException;
import dev.longboat.disk.FileErrors;
import dev.longboat.s3.BucketException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;

/// Why a run failed: the exit code, and a message. The message first says what the failure means,
/// in the user's language. The original English message follows. Immutable.
public record Failure(ExitCode code, Phrase phrase) {
    /// The message for a broken pipe. It is empty, because the program that read our output has
    /// ended on purpose.
    private static final Phrase NOTHING = Phrase.exactly("");

    /// The reason of a server that does not know who the user is.
    public static final String UNAUTHENTICATED = "UNAUTHENTICATED";

    private static final String NO_LEADER = "NO_LEADER";

    /// What the client says of a server with TLS for which it has no authority.
    private static final String SPEAKS_TLS = "the server speaks TLS";

    /// Returns the failure that an exception stands for.
    ///
    /// @param target the server
    /// @param words  translate the server's reasons
    public static Failure of(Exception failure, Target target, Words words) {
        String said = FileErrors.describe(failure);
        return switch (failure) {
            case LongboatException.Unavailable _
            when said.contains(SPEAKS_TLS) && target.otherLogin().isPresent() ->
                new Failure(ExitCode.UNAVAILABLE, target.otherLogin().orElseThrow());
            case LongboatException known -> ofServer(known, meaning(known, target), target, words);
            case SweepStoppedException midway -> ofServer(midway.failure(), midway.phrase(), target, words);
            case InvalidRequestException unsent ->
                new Failure(
                        ExitCode.REFUSED,
                        line(Phrase.of("refused"), unsent.reason().name(), said, words));
            case RevisionException _ -> refusedByBackup(said);
            case BackupException _ when failure.getCause() instanceof InvalidRequestException -> refusedByBackup(said);
            case CorruptionException _ -> new Failure(ExitCode.DAMAGED, Phrase.of("damaged: %s", said));
            case ResourceExhaustedException _ -> new Failure(ExitCode.EXHAUSTED, Phrase.of("no capacity: %s", said));
            case UnfitOutputException unfit -> new Failure(ExitCode.REFUSED, unfit.phrase());
            case ContextException unusable -> new Failure(ExitCode.LOCAL_FILE, unusable.phrase());
            case BucketException _ -> new Failure(ExitCode.LOCAL_FILE, Phrase.of("the bucket failed: %s", said));
            case StoreException _ when failure.getCause() instanceof BucketException cause -> of(cause, target, words);
            case NoSuchFileException missing ->
                new Failure(ExitCode.LOCAL_FILE, Phrase.of("no such file: %s", missing.getFile()));
            case IOException _ when Host.here().isClosedPipe(said) -> new Failure(ExitCode.LOCAL_FILE, NOTHING);
            case StoreException _, IOException _ ->
                new Failure(ExitCode.LOCAL_FILE, Phrase.of("on this machine: %s", said));
            default -> new Failure(ExitCode.FAULT, Phrase.of("this should not have happened: %s", failure));
        };
    }

    private static Failure refusedByBackup(String said) {
        return new Failure(ExitCode.REFUSED, Phrase.of("%s: %s", Phrase.of("refused"), said));
    }

    private static Failure ofServer(LongboatException failure, Phrase meaning, Target target, Words words) {
        String said = withoutAddress(String.valueOf(failure.getMessage()), target);
        return new Failure(ExitCode.of(failure), line(meaning, failure.reason(), said, words));
    }

    private static Phrase line(Phrase meaning, String reason, String said, Words words) {
        String explained = words.meaning(reason);
        return Phrase.exactly(words.told(meaning) + (explained.isEmpty() ? "" : ": " + explained) + ": " + said
                + (reason.isEmpty() ? "" : " (" + reason + ")"));
    }

    /// Removes the server's address from the beginning of the client's message. The line already
    /// names the server.
    private static String withoutAddress(String message, Target target) {
        String address = target.servers() + ": ";
        return message.startsWith(address) ? message.substring(address.length()) : message;
    }

    private static Phrase meaning(LongboatException failure, Target target) {
        if (failure instanceof LongboatException.AnswerLost) {
            return Phrase.of("the write was done, but its answer was lost");
        }
        return switch (ExitCode.of(failure)) {
            case REFUSED -> Phrase.of("refused");
            case EXHAUSTED ->
                failure instanceof LongboatException.Conflict
                        ? Phrase.of("a conflict; nothing was changed")
                        : Phrase.of("no capacity; nothing was changed");
            case UNAVAILABLE ->
                failure.reason().equals(NO_LEADER)
                        ? Phrase.of("the cluster is not available; nothing was changed")
                        : Phrase.of("no answer from %s; nothing was changed", target.servers());
            case DEADLINE -> Phrase.of("the time was up; nothing was changed");
            case UNKNOWN_OUTCOME -> Phrase.of("the write was sent, and may have been applied");
            case NOT_PERMITTED ->
                failure.reason().equals(UNAUTHENTICATED) ? target.unknownUser() : Phrase.of("not permitted");
            case DAMAGED -> Phrase.of("the server has met damage; nothing was changed");
            case OK, FAULT, USAGE, NOT_FOUND, LOCAL_FILE, DEGRADED, DOWN -> Phrase.of("the server failed");
        };
    }

    /// Returns whether there is no message to show.
    public boolean isQuiet() {
        return phrase.equals(NOTHING);
    }
}
