package dev.longboat.cli.run;

import dev.longboat.api.Freshness;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.Value;
import dev.longboat.cli.contexts.Target;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.output.ProgressLine;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.Report;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.output.StandardOutput;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.PathConverter;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.source.Backup;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.cli.source.KeySource;
import dev.longboat.cli.source.ServerSource;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Progress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Everything that a verb needs for one run. Confined to the main thread.
///
/// @param client  the connection to the server
/// @param target  the server, and who the user is there
/// @param stdout  standard output
/// @param report  writes answers to `stdout` in the chosen format
/// @param format  the chosen format; null if the words of the classic client were chosen
/// @param inShell whether this is one of the lines of a shell
/// @param options the options that all verbs have
/// @param here    the process and the user
/// @param backup  what is read in place of the server
/// @param skipped the prefixes that are left out
/// @param change  joins what the verb writes
public record Call(
        LongboatClient client,
        Target target,
        StandardOutput stdout,
        Report report,
        @Nullable OutputFormat format,
        boolean inShell,
        GlobalOptions options,
        ProcessEnvironment here,
        Optional<Backup> backup,
        List<PrefixHorizon> skipped,
        CommandChange change) {
    /// Returns whether a value ends with a newline even where it is raw by default, because the
    /// answers to other lines of a shell follow it.
    public boolean linesFollow() {
        return inShell && options.output() == null;
    }

    /// Returns this call with a client whose reads have this freshness.
    public Call reading(Freshness freshness) {
        return new Call(
                client.reading(freshness),
                target,
                stdout,
                report,
                format,
                inShell,
                options,
                here,
                backup,
                skipped,
                change);
    }

    /// Returns this call with a backup as its [#source].
    public Call reading(Backup other) {
        return new Call(
                client, target, stdout, report, format, inShell, options, here, Optional.of(other), skipped, change);
    }

    /// Returns this call without some prefixes.
    public Call skipping(List<PrefixHorizon> prefixes) {
        return new Call(client, target, stdout, report, format, inShell, options, here, backup, prefixes, change);
    }

    /// Returns the parts of a range that are not left out.
    public List<KeyRange> kept(KeyRange keys) {
        return keys.without(leftOut());
    }

    /// Returns the prefixes that are left out.
    public List<Key> leftOut() {
        return KeySource.prefixes(skipped);
    }

    /// Returns the server's keys, also while a backup is read.
    public KeySource server() {
        return new ServerSource(client).without(skipped);
    }

    /// Returns where keys are read from.
    public KeySource source() {
        return backup.isPresent() ? backup.get().without(skipped) : server();
    }

    /// Refuses an option that names a time, if the source knows only revisions.
    public void requireTimes(String option) {
        if (backup.isPresent() && backup.get().taken().isEmpty()) {
            throw new UsageException("%s: a snapshot of etcd records no times; name a revision, or nothing", option);
        }
    }

    public Key key(String argument) {
        return GivenKeys.key(bytes(argument));
    }

    public KeyRange prefix(String argument) {
        return KeyRange.prefix(bytes(argument));
    }

    /// Returns a range that has no end if `to` is empty.
    public KeyRange between(String from, String to) {
        return GivenKeys.between(bytes(from), bytes(to));
    }

    public Path path(String argument) {
        return new PathConverter(here.env()).convert(argument);
    }

    public Value value(String argument) {
        return Value.wrap(bytes(argument));
    }

    public byte[] bytes(String argument) {
        return options.escapes() ? ShownText.bytes(argument) : argument.getBytes(StandardCharsets.UTF_8);
    }

    /// Writes a message to standard error, in the user's language.
    public void say(String english, Object... arguments) {
        here.say(english, arguments);
    }

    public void say(Phrase phrase) {
        here.say(phrase);
    }

    /// Writes the result of a verb that has succeeded, and returns the exit code for that.
    public ExitCode succeed(Facts facts) throws IOException {
        report.facts(facts);
        return ExitCode.OK;
    }

    public ExitCode succeed(Records table) throws IOException {
        report.records(table);
        return ExitCode.OK;
    }

    /// Says why a verb ends, and returns its exit code.
    public ExitCode fail(ExitCode code, String english, Object... arguments) {
        say(english, arguments);
        return code;
    }

    /// Returns whether the output is a table, for people.
    public boolean isTable() {
        return format == OutputFormat.table;
    }

    public boolean isJson() {
        return format == OutputFormat.json || format == OutputFormat.ndjson;
    }

    /// Returns the words for standard output: those of the user's language in a table, and English
    /// in formats that programs read.
    public Words words() {
        return isTable() ? here.words() : Words.ENGLISH;
    }

    /// Reports that a key does not exist, and returns the exit code for it.
    public ExitCode notFound(Key key) {
        return fail(ExitCode.NOT_FOUND, "not found: %s", ShownText.of(key));
    }

    /// Reports that a key existed at the time asked for, but its version of that time has been
    /// removed. Returns the exit code for it.
    public ExitCode removed(Key key) {
        say("refused: '%s' was there, but the version that it had then has been removed", ShownText.of(key));
        return ExitCode.REFUSED;
    }

    /// A transfer that can report its progress.
    public interface Streaming<T> {
        T run(Progress progress) throws IOException;
    }

    public <T> T withProgress(Streaming<T> streaming) throws IOException {
        if (!here.errIsTerminal()) {
            return streaming.run(Progress.SILENT);
        }
        try (ProgressLine line = new ProgressLine(here)) {
            return streaming.run(line);
        }
    }
}
