package dev.longboat.cli.run;

import dev.longboat.api.Note;
import dev.longboat.cli.contexts.Target;
import dev.longboat.cli.process.ExitStatus;
import java.io.IOException;
import java.util.List;

/// One command of the program. Confined to the main thread.
public interface Verb {
    /// Makes a request to the server and writes the answer.
    ///
    /// @throws IOException if a file or a pipe on this machine fails
    ExitStatus run(Call call) throws IOException;

    /// Returns the server to which the verb talks, and who the user is there.
    default Target target(GlobalOptions options) {
        return isLocal() ? Target.NONE : options.target();
    }

    /// Returns whether the verb talks to no server, so that it works whatever the contexts are.
    default boolean isLocal() {
        return false;
    }

    /// Returns the user's command that the verb runs, with its arguments; empty if there is none.
    default List<String> command() {
        return List.of();
    }

    /// Returns why the verb writes, and for whom.
    default Note note() {
        return Note.NONE;
    }

    /// Returns whether `--all` names every key for this verb.
    default boolean takesAll() {
        return false;
    }

    /// Returns whether the default format is raw if the output is not a terminal.
    default boolean isRawForPipes() {
        return false;
    }
}
