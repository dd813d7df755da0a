package dev.longboat.engine.internal.commit;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreSettings;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.commit.Committer.Answer;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.engine.internal.txn.Revocations;
import dev.longboat.journal.Position;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Moment;
import dev.longboat.rows.SettingsCodec;
import dev.longboat.rows.TrimState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Carries out the proposals that have a step of their own: changes of the settings and of the
/// revision, the commit of a draft, and work on the journal. Nothing else is in such a step, so
/// the applied state is all that a proposal must be checked against. Confined to the store-journal
/// thread.
final class AdminStep {
    private final CommitParts parts;
    private final AppliedState state;
    private final Revocations revocations;

    AdminStep(CommitParts parts, Revocations revocations) {
        this.parts = parts;
        this.state = parts.state();
        this.revocations = revocations;
    }

    /// Carries out the first proposal of a queue. If this throws, the proposal either still waits
    /// or is among the queue's answers, so that the [Committer] can retry it or fail it.
    void carryOut(Proposal.Admin proposal, CommitQueue waiting, FairQueue queue) throws IOException {
        List<Answer> answers = queue.answers();
        switch (proposal) {
            case Proposal.Seal seal -> {
                seal(seal.scope());
                Position applied = parts.log().applied();
                waiting.remove(queue);
                answers.add(new Answer(() -> seal.done().complete(applied), seal));
            }
            case Proposal.SyncMark mark -> {
                parts.log().journal().markForTables();
                waiting.remove(queue);
                answers.add(new Answer(() -> mark.done().complete(null), mark));
            }
            case Proposal.CommitDraft draft -> {
                parts.limit().awaitRoom(draft.draft());
                waiting.remove(queue);
                commitDraft(draft, answers);
            }
            case Proposal.Configure configure -> {
                waiting.remove(queue);
                configure(configure, answers);
            }
            case Proposal.Advance advance -> {
                waiting.remove(queue);
                advance(advance, answers);
            }
            case Proposal.ChangeTrim trim -> {
                waiting.remove(queue);
                changeTrim(trim, answers);
            }
        }
    }

    private void seal(Proposal.Seal.Scope scope) throws IOException {
        switch (scope) {
            case MEMTABLE -> parts.limit().sealMemtable();
            case SEGMENT -> parts.limit().seal();
            case DRAFT -> {
                parts.log().endDraft();
                parts.limit().seal();
            }
        }
    }

    /// Commits a draft, unless something has changed since the draft was made.
    private void commitDraft(Proposal.CommitDraft proposal, List<Answer> answers) throws IOException {
        OptionalLong term = parts.replicator().term();
        if (term.isEmpty()) {
            proposal.fail(NotLeadingException.before());
        } else if (!parts.log().holds(proposal.draft()) || !proposal.isCurrent().getAsBoolean()) {
            proposal.done().complete(OptionalLong.empty());
        } else {
            Moment at = new Moment(state.revision() + 1, 0, 0, parts.commitTime(), 0, 0);
            List<Effect> notes = proposal.notes(state, at).orElse(null);
            if (notes != null) {
                revocations.clear(); // The draft may attach a key that a revocation has passed.
                answers.add(new Answer(() -> proposal.done().complete(OptionalLong.of(at.revision())), proposal));
                Consumer<ByteBuffer> encoding =
                        to -> EntryCodec.encodeDraftCommit(to, state.revision(), at.stamp(), proposal.draft(), notes);
                parts.commit(term.getAsLong(), List.of(), EntryCodec.draftCommitBytesMax(notes), encoding);
            }
        }
    }

    /// Commits new settings in an entry of their own. So no transaction is evaluated under settings
    /// that are not those of the moment at which it takes effect.
    private void configure(Proposal.Configure configure, List<Answer> answers) throws IOException {
        StoreSettings settings = configure.settings();
        Optional<StoreException> refused = TrimChange.refusalOf(settings.retention(), state);
        if (refused.isPresent()) {
            answers.add(Answer.refusal(configure, refused.get()));
            return;
        }
        answers.add(new Answer(() -> configure.done().complete(null), configure));
        long term = parts.replicator().term().orElseThrow(NotLeadingException::before);
        if (!settings.equals(state.settings())) {
            parts.commit(
                    term,
                    List.of(),
                    EntryCodec.HEAD_BYTES + SettingsCodec.BYTES_MAX,
                    payload -> EntryCodec.encode(payload, state.revision(), state.commitTime(), settings));
        }
    }

    /// Commits a new trim state in an entry of its own, like new settings.
    private void changeTrim(Proposal.ChangeTrim trim, List<Answer> answers) throws IOException {
        TrimState next;
        try {
            next = trim.change()
                    .after(state)
                    .replacing(state.trimState(), parts.clock().millis());
        } catch (StoreException e) {
            answers.add(Answer.refusal(trim, e));
            return;
        } catch (IOException e) {
            answers.add(Answer.refusal(trim, Failures.ofRead(e)));
            return;
        }
        answers.add(new Answer(() -> trim.done().complete(null), trim));
        if (!next.equals(state.trimState())) {
            parts.commit(
                    parts.replicator().term().orElseThrow(NotLeadingException::before),
                    List.of(),
                    EntryCodec.TRIM_STATE_OFFSET + next.bytes(),
                    payload -> EntryCodec.encode(
                            payload, state.revision(), state.commitTime(), Features.TRIM_STATE.bits(), next));
        }
    }

    /// Moves the revision ahead in an entry of its own. The first such entry is written even if it
    /// moves nothing, because it brings the feature into use.
    private void advance(Proposal.Advance advance, List<Answer> answers) throws IOException {
        long revision = Math.max(advance.revision(), state.revision());
        boolean moves = revision > state.revision();
        if (moves && SiteKeys.mayBeSite(state)) {
            String why = "the revision of a site cannot be moved ahead: do that before the store becomes one";
            answers.add(
                    Answer.refusal(advance, new InvalidRequestException(InvalidRequestException.Reason.CONFLICT, why)));
        } else {
            answers.add(new Answer(() -> advance.done().complete(null), advance));
            if (moves || !parts.log().featuresInUse().containsAll(Features.ETCD_SETUP)) {
                parts.commit(
                        parts.replicator().term().orElseThrow(NotLeadingException::before),
                        List.of(),
                        EntryCodec.ADVANCE_BYTES,
                        payload -> EntryCodec.encodeAdvance(
                                payload, state.revision(), state.commitTime(), Features.ETCD_SETUP.bits(), revision));
            }
        }
    }
}
