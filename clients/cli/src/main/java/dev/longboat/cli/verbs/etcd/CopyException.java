package dev.longboat.cli.verbs.etcd;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.VerbException;
import dev.longboat.client.LongboatException;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;

/// Ends a command that works with an etcd. The phrase says why, and what to do. Immutable.
final class CopyException extends VerbException {
    private static final long serialVersionUID = 1L;

    CopyException(ExitCode code, Phrase phrase) {
        super(code, phrase);
    }

    static CopyException refused(Phrase phrase) {
        return new CopyException(ExitCode.REFUSED, phrase);
    }

    /// Returns what a failure of etcd or of the server means for the command. Throws any other.
    static CopyException of(RuntimeException failure) {
        Phrase why = TerminalLog.phrase(Sentence.about(failure));
        return switch (failure) {
            case CopyException own -> own;
            case EtcdException etcd ->
                new CopyException(ExitCode.valueOf(etcd.kind().name()), why);
            case LongboatException server -> new CopyException(ExitCode.of(server), why);
            case InvalidRequestException _ -> refused(why);
            default -> throw failure;
        };
    }
}
