package dev.longboat.cli.verbs.history;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Reverted;
import dev.longboat.api.Undo;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ShutdownGuard;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Confirmation;
import dev.longboat.cli.run.SweepStoppedException;
import dev.longboat.cli.verbs.etcd.EtcdIntoOptions;
import dev.longboat.client.LongboatException;
import dev.longboat.client.internal.WriteBackCalls;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.copy.CopiedKeys;
import dev.longboat.etcdproto.internal.copy.EtcdRevert;
import dev.longboat.etcdproto.internal.copy.EtcdRevert.Candidate;
import dev.longboat.etcdproto.internal.copy.EtcdRevert.Kind;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import dev.longboat.kube.Storage;
import dev.longboat.proto.internal.RecordingState;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Implements `--in-etcd`: shows an [EtcdPlan], asks, and writes it through the server. It keeps no
/// state: after an interruption, a new plan has the rest. Confined to the main thread.
///
/// @param limit the most keys that the plan lists
record EtcdDialog(Call call, int limit, boolean dryRun, boolean isConfirmed) {
    static final String HELP =
            "Write to the etcd that the server follows with --follow-write. Shows its plan and asks.";

    /// Fills a plan, and returns false if it has refused.
    private interface Planner {
        boolean fill(EtcdPlan plan) throws IOException;
    }

    /// Returns the prefix of the copied keys, or says why the server cannot write to etcd. Fails
    /// unless the user may do that.
    static Optional<byte[]> followed(Call call) {
        Optional<byte[]> prefix = server(call).prefix();
        if (prefix.isEmpty()) {
            call.say("refused: --in-etcd needs a server that follows an etcd with --follow-write");
        }
        return prefix;
    }

    /// Says what a preview without `--in-etcd` does not show.
    static void warnOfCopy(Call call) {
        if (server(call).recording() == RecordingState.INTACT) {
            call.say(
                    "warning: the server has a live copy of etcd. Without --in-etcd, a change of copied keys is refused");
        }
    }

    private static WriteBackCalls server(Call call) {
        return WriteBackCalls.of(call.client().cluster());
    }

    ExitCode undo(Undo undo) throws IOException {
        return run(undo.keys(), undo.skipsConflicts() ? Kind.UNDO_SKIPPING_CONFLICTS : Kind.WHOLE_UNDO, plan -> {
            plan.addUndo(undo.revisions());
            return true;
        });
    }

    /// @param revert has a revision of the call's source
    /// @param time by which that revision was found, if by any
    ExitCode revert(Revert revert, boolean onlyMissing, Optional<Instant> time) throws IOException {
        return run(revert.keys(), Kind.REVERT, plan -> {
            time.ifPresent(it -> plan.checkTime(it, revert.revision()));
            if (call.backup().isPresent() && !plan.hadKeys(revert.revision())) {
                call.say(
                        "refused: the backup has no such keys at revision %d; nothing was changed. If they were deleted before, name an earlier moment",
                        revert.revision());
                return false;
            }
            plan.addRevert(revert, onlyMissing);
            return true;
        });
    }

    private ExitCode run(KeyRange range, Kind kind, Planner planner) throws IOException {
        Optional<byte[]> prefix = followed(call);
        if (prefix.isEmpty()) {
            return ExitCode.REFUSED;
        }
        CopiedKeys keys = new CopiedKeys(ByteString.copyFrom(prefix.get()));
        if (!keys.spans(range)) {
            call.say(
                    "only the keys that begin with '%s' are copied from etcd; all others are left alone",
                    ShownText.of(prefix.get()));
        }
        if (keys.within(range).isEmpty()) {
            return call.fail(ExitCode.REFUSED, "refused: none of these keys is copied from etcd");
        }
        server(call).requireCurrent(prefix.get());
        try {
            EtcdPlan plan = new EtcdPlan(call, EtcdIntoOptions.editor(server(call)), keys, keys.within(range), kind);
            return planner.fill(plan) ? offer(plan, kind, prefix.get()) : ExitCode.REFUSED;
        } catch (EtcdException e) {
            return EtcdIntoOptions.report(call, e);
        }
    }

    private ExitCode offer(EtcdPlan plan, Kind kind, byte[] prefix) throws IOException {
        Reverted planned = counts(plan, plan.inEtcd().planned());
        if (planned.keys() + planned.unchanged() + planned.unknown() == 0) {
            return call.fail(ExitCode.NOT_FOUND, "not found: this concerns no key that is copied from etcd");
        }
        if (kind == Kind.WHOLE_UNDO && planned.leftAlone().conflicts() > 0 && !dryRun) {
            return stop(plan, counts(plan, List.of()));
        }
        if (dryRun || !isConfirmed || planned.keys() == 0) {
            List<RevertPreview.Item> items = plan.items(limit);
            call.report().records(facts(planned), RevertVerb.items(items), left(planned));
            call.stdout().flush();
            RevertVerb.sayWhatIsLeftOut(call, items);
            sayWhatIsLeft(plan);
        }
        warn(plan.inEtcd());
        if (kind == Kind.WHOLE_UNDO && planned.leftAlone().conflicts() > 0) {
            return UndoVerb.refuse(call);
        } else if (planned.keys() == 0 && planned.unknown() > 0) {
            return ExitCode.EXHAUSTED;
        } else if (planned.keys() == 0) {
            call.say("nothing to do in etcd");
            return ExitCode.OK;
        } else if (dryRun) {
            return ExitCode.OK;
        } else if (!isConfirmed) {
            Confirmation.require(
                    call,
                    Phrase.of(
                            "in etcd, keys to create: %d, to change: %d, to delete: %d",
                            planned.created(), planned.changed(), planned.deleted()));
        }
        write(plan.inEtcd());
        awaitCopy(prefix);
        Reverted written = counts(plan, plan.inEtcd().written());
        if (plan.inEtcd().isStopped()) {
            return stop(plan, written);
        }
        report(plan, written);
        return written.keys() < (kind == Kind.REVERT ? planned.keys() : 1) ? ExitCode.EXHAUSTED : ExitCode.OK;
    }

    private ExitCode stop(EtcdPlan plan, Reverted written) throws IOException {
        report(plan, written);
        if (written.keys() == 0) {
            return UndoVerb.refuse(call);
        }
        UndoVerb.sayStopped(call, written.keys());
        return ExitCode.EXHAUSTED;
    }

    private void report(EtcdPlan plan, Reverted written) throws IOException {
        call.report().records(facts(written), left(written));
        call.stdout().flush();
        sayWhatIsLeft(plan);
    }

    private void warn(EtcdRevert revert) {
        if (!revert.leasesUnknown().isEmpty()) {
            call.say(
                    "warning: it is unknown whether these keys had leases, and they come back without any: %d (%s)",
                    revert.leasesUnknown().size(),
                    Receipt.names(
                            revert.leasesUnknown().stream().map(WireKeys::key).toList()));
        }
        if (revert.touches(Storage.USUAL_PREFIX)) {
            call.say("warning: this writes objects of Kubernetes as plain bytes; lbclient kube undo knows their rules");
        }
    }

    private void write(EtcdRevert revert) {
        try (ShutdownGuard _ = new ShutdownGuard()) {
            revert.write();
        } catch (RuntimeException e) {
            call.say("the restore has stopped; what is back stays, and the same command does the rest");
            throw e instanceof LongboatException failure
                    ? SweepStoppedException.after(revert.written().size(), failure)
                    : e;
        }
    }

    /// Lets the next command see the result in the copy too.
    private void awaitCopy(byte[] prefix) {
        try {
            server(call).requireCurrent(prefix);
        } catch (LongboatException _) {
            call.say("etcd is written, but the copy does not show that yet");
        }
    }

    private void sayWhatIsLeft(EtcdPlan plan) {
        new Receipt(call, plan.passedOver()).explain();
        Map<EtcdRevert.Obstacle, List<Key>> groups = new EnumMap<>(EtcdRevert.Obstacle.class);
        plan.inEtcd()
                .left()
                .forEach((key, why) ->
                        groups.computeIfAbsent(why, _ -> new ArrayList<>()).add(WireKeys.key(key)));
        groups.forEach((why, keys) -> call.say(leftAlone(why, keys.size(), Receipt.names(keys))));
    }

    private static Phrase leftAlone(EtcdRevert.Obstacle why, int keys, String names) {
        return switch (why) {
            case CHANGED ->
                Phrase.of("keys left alone, because they were written in etcd meanwhile: %d (%s)", keys, names);
            case LEASE -> Phrase.of("keys left alone, because they have or had a lease in etcd: %d (%s)", keys, names);
            case STAND_IN ->
                Phrase.of(
                        "keys left alone, because a salvage or a restore of the copy may have lost what they were then: %d (%s)",
                        keys, names);
            case TOO_LARGE -> Phrase.of("keys left alone, because they are too large for etcd: %d (%s)", keys, names);
        };
    }

    private static Reverted counts(EtcdPlan plan, List<Candidate> keys) {
        long created = keys.stream().filter(it -> !it.exists()).count();
        long deleted = keys.stream().filter(Candidate::isDelete).count();
        List<LeftKey> inEtcd = plan.inEtcd().left().entrySet().stream()
                .map(it -> new LeftKey(WireKeys.key(it.getKey()), reason(it.getValue())))
                .toList();
        LeftAlone left = LeftAlone.of(inEtcd).plus(plan.passedOver());
        return new Reverted(0, 0, created, keys.size() - created - deleted, deleted, plan.unchanged(), left);
    }

    private static LeftKey.Reason reason(EtcdRevert.Obstacle obstacle) {
        return switch (obstacle) {
            case CHANGED -> LeftKey.Reason.CHANGED;
            case LEASE -> LeftKey.Reason.LEASED;
            case STAND_IN, TOO_LARGE -> LeftKey.Reason.LOST;
        };
    }

    private Facts facts(Reverted counts) {
        return RevertVerb.count(call, new Facts().text("target", "etcd"), counts);
    }

    private Records left(Reverted counts) {
        return new Receipt(call, counts.leftAlone()).rows();
    }
}
