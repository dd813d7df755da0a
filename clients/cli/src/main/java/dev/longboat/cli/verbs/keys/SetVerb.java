package dev.longboat.cli.verbs.keys;

import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.requireRevision;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Condition.Is;
import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.LifetimeOptions;
import dev.longboat.cli.verbs.options.NoteOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient set`. Confined to the main thread.
@Command(
        name = "set",
        aliases = "put",
        description = "Store a value under a key. It is durable when this returns.",
        footer = {
            "",
            "Examples:",
            "  lbclient set user/7 Ada",
            "  lbclient set film --file film.mkv     (a long value is streamed)",
            "  tar c docs | lbclient set backup -    (the value is standard input)",
            "  lbclient set session/7 Ada --ttl 30m  (the key ends by itself)",
            "  lbclient set leader me --if-absent    (only if nobody else has set it)",
            "  lbclient set user/7 Eva --if-rev 41   (only if it has not changed since)",
            "  lbclient set key -- -5                (a value that begins with a dash)"
        })
public final class SetVerb implements Verb {
    /// A value of this length or more is streamed instead of being held in memory.
    private static final int STREAMED_BYTES_MIN = 1 << 20;

    /// A value under a condition must be shorter than this, because it has to fit in a transaction.
    private static final int CONDITIONAL_BYTES_MAX = 8_000_000;

    @Parameters(index = "0", paramLabel = "KEY", description = "The key, 1 to 65535 bytes.")
    private String key = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value; - reads standard input.")
    private @Nullable String value;

    @Option(names = "--file", paramLabel = "FILE", description = "Read the value from a file instead.")
    private @Nullable Path file;

    @Mixin
    private LifetimeOptions lifetime = new LifetimeOptions();

    @Option(
            names = "--if-absent",
            description = "Only if the key does not exist; otherwise nothing is changed, and the exit code is 5.")
    private boolean ifAbsent;

    @Option(
            names = "--if-rev",
            paramLabel = "N",
            description = "Only if the key was last written at this revision; otherwise the exit code is 5.")
    private @Nullable Long ifRevision;

    @Mixin
    private NoteOptions note = new NoteOptions();

    /// What a script has sent for this line ahead of its turn. The parser never sets it.
    private SetChain.@Nullable Link link;

    SetVerb with(String key, String value, @Nullable String ttl) {
        this.key = key;
        this.value = value;
        this.lifetime = LifetimeOptions.ofTtl(ttl);
        return this;
    }

    void follow(SetChain.Link link) {
        this.link = link;
    }

    /// Returns the put of a line from [#with]; null if it is wrong, or if key and value are longer.
    Operation.@Nullable Put plainPut(Call call, int sizeMax) {
        try {
            Value stored = call.value(Objects.requireNonNull(value));
            return key.isEmpty() || key.length() + stored.size() > sizeMax
                    ? null
                    : Operation.put(call.key(key), stored).living(lifetime.lifetime());
        } catch (UsageException | StoreException _) {
            return null;
        }
    }

    @Override
    public Note note() {
        return note.note();
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(ifAbsent && ifRevision != null, "give either --if-absent or --if-rev, not both");
        requireRevision("--if-rev", ifRevision);
        Optional<KeyVersion> written = call.change().whole(() -> write(call, call.key(key)));
        if (written.isPresent()) {
            call.report().written(written.get());
            return ExitCode.OK;
        }
        call.say(
                ifAbsent
                        ? "the key exists already; nothing was changed"
                        : "the key has changed since, or is gone; nothing was changed");
        return ExitCode.EXHAUSTED;
    }

    /// Returns the condition that the options ask for, if any.
    private Optional<Condition> condition(Key of) {
        if (ifRevision != null) {
            return Optional.of(Condition.on(of).revision(Is.EQUAL, ifRevision));
        }
        return ifAbsent ? Optional.of(Condition.on(of).isAbsent()) : Optional.empty();
    }

    /// Stores the value. Returns empty if the condition does not hold.
    private Optional<KeyVersion> write(Call call, Key to) throws IOException {
        if (value != null && file == null) {
            return value.equals("-") ? send(call, to, call.here().in(), -1) : set(call, to, call.value(value));
        }
        if (file == null || value != null) {
            throw new UsageException(
                    file == null ? "give either a VALUE or --file" : "give either a VALUE or --file, not both");
        }
        if (Files.isDirectory(file)) {
            throw new FileSystemException(file.toString(), null, "Is a directory"); // Java omits the file's name.
        }
        try (InputStream in = Files.newInputStream(file)) {
            return send(call, to, in, Files.isRegularFile(file) ? Files.size(file) : -1);
        }
    }

    /// Stores a value from a stream. A short value is sent in one message, which the client can
    /// send again after a failure. A long one is streamed, and cannot be repeated.
    private Optional<KeyVersion> send(Call call, Key to, InputStream in, long bytesTotal) throws IOException {
        boolean conditional = condition(to).isPresent();
        int bytesMax = conditional ? CONDITIONAL_BYTES_MAX : STREAMED_BYTES_MIN;
        byte[] begin = in.readNBytes(bytesMax);
        if (begin.length < bytesMax) {
            return set(call, to, Value.wrap(begin));
        }
        refuseIf(conditional, "under a condition only a value below %d bytes can be set", bytesMax);
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(begin), in);
        Lifetime living = lifetime.lifetime();
        return Optional.of(
                call.withProgress(progress -> call.client().putStream(to, living, whole, bytesTotal, progress)));
    }

    private Optional<KeyVersion> set(Call call, Key to, Value stored) {
        Operation.Put set = Operation.put(to, stored).living(lifetime.lifetime());
        Optional<Condition> condition = condition(to);
        return condition.isEmpty()
                ? Optional.of(link == null ? call.client().put(set).written() : link.write(call, set))
                : written(call.client().commit(Transaction.when(condition.get()).then(set)));
    }

    /// Returns the version that a put under a condition has written; empty if that did not hold.
    static Optional<KeyVersion> written(Commit commit) {
        return commit.succeeded() && commit.results().getFirst() instanceof OperationResult.Put set
                ? Optional.of(set.written())
                : Optional.empty();
    }
}
