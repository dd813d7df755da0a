package dev.longboat.cli.run;

import dev.longboat.api.Commit;
import dev.longboat.api.Note;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.process.ShutdownGuard;
import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.ChangeScope;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Makes one change of all that a command writes, and tells what undoes it. Confined to one thread
/// at a time.
///
/// A server of 1.5.0 joins no revisions. The spans of the revisions then take the place of the
/// number of the change.
public final class CommandChange implements AutoCloseable {
    private final LongboatClient client;
    private final Note note;
    private final RevisionRanges revisions = new RevisionRanges();
    private long number;
    private @Nullable Boolean isJoined;
    private @Nullable ShutdownGuard guard;

    /// Writes something through the client, on the calling thread.
    public interface Writing<T, E extends Exception> {
        T run() throws E;
    }

    public CommandChange(LongboatClient client, Note note) {
        this.client = client;
        this.note = note;
    }

    /// Runs a call that makes one change by itself.
    public <T, E extends Exception> T whole(Writing<T, E> writing) throws E {
        return note.isEmpty() ? writing.run() : within(note, writing);
    }

    /// Runs one of the writes of the change. The caller [adds][#add] its revision.
    ///
    /// @param isLast whether no write follows. A change of one revision needs no mark in the store
    public <T, E extends Exception> T part(boolean isLast, Writing<T, E> writing) throws E {
        return (isLast && number == 0) || !isJoined()
                ? whole(writing)
                : within(number == 0 ? note : note.continuing(number), writing);
    }

    private <T, E extends Exception> T within(Note given, Writing<T, E> writing) throws E {
        try (ChangeScope scope = client.change(given)) {
            try {
                return writing.run();
            } finally {
                number = number == 0 ? scope.number() : number;
            }
        }
    }

    /// Returns the note for a write that does not wait for its answer, and is not the first.
    public Note continuation() {
        return isJoined() ? note.continuing(number) : note;
    }

    /// Learns now whether the server joins revisions, because after a failure it may not answer.
    public void askServer() {
        boolean _ = isJoined();
    }

    private boolean isJoined() {
        if (isJoined == null) {
            isJoined = client.keepsNotes();
        }
        return isJoined;
    }

    /// Has Ctrl-C interrupt the calling thread from now on, and wait until this is closed. So the
    /// user still learns what was written.
    public void guard() {
        guard = guard == null ? new ShutdownGuard() : guard;
    }

    /// Takes a revision that was written, which is above all others, or 0 for none.
    public void add(long revision) {
        add(0, revision);
    }

    /// Runs a commit as a [#part], and adds its revision if it has changed something.
    public Commit commit(boolean isLast, Supplier<Commit> writing) {
        Commit commit = part(isLast, writing::get);
        add(commit.changed() ? commit.revision() : 0);
        return commit;
    }

    /// Like [#add(long)], for a change whose number the server has told, unless that is 0.
    public void add(long change, long revision) {
        if (revision > last()) {
            number = change > 0 ? change : number > 0 ? number : revision;
            revisions.add(revision);
        }
    }

    /// Returns the first revision, or 0 if nothing was written.
    public long number() {
        return number;
    }

    /// Returns the last revision, or 0 if nothing was written.
    public long last() {
        return revisions.count() == 0 ? 0 : revisions.last();
    }

    /// Whether something was written, and [#number] names all of it, even what was not added.
    public boolean isOne() {
        return number > 0 && isJoined();
    }

    public boolean tookSeveral() {
        return number < last();
    }

    /// Returns the last revision if an undo of it takes back everything, and otherwise 0.
    public long revision() {
        return tookSeveral() && !isJoined() ? 0 : last();
    }

    /// Adds what names a change of several revisions. People need only its number.
    public Facts describe(Call call, Facts facts) {
        if (tookSeveral() && isJoined()) {
            facts.number("change", number);
        }
        return call.isTable() && tookSeveral() && isJoined() ? facts : list(facts);
    }

    /// Adds the spans of the revisions, if there are several.
    public Facts list(Facts facts) {
        return revisions.count() > 1 ? facts.text("revisions", revisions.toString()) : facts;
    }

    /// Returns what `undo` takes for everything that was written.
    public String name() {
        return tookSeveral() && !isJoined() ? revisions.toString() : Long.toString(number);
    }

    public void sayHowToUndo(ProcessEnvironment here) {
        if (number > 0) {
            here.say("to undo it: lbclient undo %s", name());
        }
    }

    /// Names a change that has taken several revisions, after the output.
    public void sayHowToUndoSeveral(Call call) throws IOException {
        if (tookSeveral()) {
            call.stdout().flush();
            sayHowToUndo(call.here());
        }
    }

    /// Says how to undo what a command had written when it failed.
    public void sayHowToUndoPart(ProcessEnvironment here, ExitCode code) {
        if (guard != null && number > 0) {
            here.say("to undo what it has written: lbclient undo %s", name());
        } else if (guard != null && code == ExitCode.UNKNOWN_OUTCOME) {
            here.say("lbclient history --all shows whether it has written something, and the number to undo");
        }
    }

    @Override
    public void close() {
        if (guard != null) {
            guard.close();
        }
    }
}
