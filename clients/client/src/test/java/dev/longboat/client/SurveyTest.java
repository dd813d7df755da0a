package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.FileUse;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.Operation;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Reverted;
import dev.longboat.api.Tally;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.internal.Activity;
import dev.longboat.api.internal.LargeChange;
import dev.longboat.client.MonitorCalls.PulseSample;
import dev.longboat.client.SurveyCalls.FolderEntry;
import dev.longboat.client.SurveyCalls.FolderPage;
import dev.longboat.client.SurveyCalls.FolderQuery;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The calls about many keys, and about the server, send what the caller asked for, and return what
/// the server answered.
final class SurveyTest {
    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = TestClients.connect(server.endpoint());

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void revert_isForeseenAndDone_andUndone() {
        client.put("conf/a", "1");
        long then = client.put("conf/b", "2").revision();
        client.delete("conf/a");
        client.put("conf/b", "3");
        client.put("conf/c", "4");
        Revert revert = Revert.to(KeyRange.prefix("conf/"), then);

        RevertPreview preview = client.foreseeRevert(revert, 2);
        assertThat(preview.counts()).isEqualTo(new Reverted(0, 5, 1, 1, 1, 0, LeftAlone.NONE));
        assertThat(preview.items()).extracting(item -> item.key().text()).containsExactly("conf/a", "conf/b");
        assertThat(preview.items().getFirst().now()).isEmpty();
        assertThat(preview.items().getLast().after().orElseThrow().value().text())
                .isEqualTo("2");
        assertThat(client.get("conf/a")).isEmpty();

        Reverted reverted = client.revert(revert.ifUnchangedSince(5));
        assertThat(reverted.revision()).isEqualTo(6);
        assertThat(reverted.keys()).isEqualTo(3);
        assertThat(client.get("conf/a")).isPresent();

        client.put("conf/b", "5");
        assertThatThrownBy(() -> client.undo(6)).isInstanceOf(LongboatException.Conflict.class);
        LeftKey changed = new LeftKey(Key.of("conf/b"), LeftKey.Reason.CHANGED, 7, "");
        assertThat(client.undo(Undo.of(6).skippingConflicts()))
                .isEqualTo(new Undone(8, 8, 2, 0, LeftAlone.of(List.of(changed))));
        assertThat(client.get("conf/a")).isEmpty();
        assertThat(client.get("conf/b").orElseThrow().value().text()).isEqualTo("5");
    }

    @Test
    void revertOfKeysThatHaveChangedSince_isAConflict() {
        long then = client.put("conf/a", "1").revision();
        long seen = client.put("conf/a", "2").revision();
        client.put("conf/b", "new");
        Revert revert = Revert.to(KeyRange.prefix("conf/"), then).ifUnchangedSince(seen);
        assertThatThrownBy(() -> client.revert(revert)).isInstanceOf(LongboatException.Conflict.class);
        assertThat(client.get("conf/b")).isPresent();
    }

    @Test
    void undoThatChangesNothing_namesNoRevision() {
        client.put("a", "1");
        long same = client.put("a", "1").revision();
        client.put("b", "2");
        assertThat(client.undo(same)).isEqualTo(new Undone(0, 0, 0, 1, LeftAlone.NONE));
    }

    @Test
    void folder_isReadInPages_asItWas() {
        client.put("a/1", "x");
        client.put("a/2", "xy");
        long then = client.put("b", "z").revision();
        client.put("c/1", "x");

        List<FolderEntry> entries = new ArrayList<>();
        FolderQuery query = FolderQuery.of("").at(then).limit(1);
        FolderPage page = client.survey().folder(query);
        entries.addAll(page.entries());
        while (page.next().isPresent()) {
            page = client.survey().folder(query.from(page.next().get()));
            entries.addAll(page.entries());
        }
        assertThat(page.revision()).isEqualTo(then);
        assertThat(page.holds()).isEqualTo(new Tally(3, 4, true));
        assertThat(entries).hasSize(2);
        assertThat(entries.getFirst()).isEqualTo(new FolderEntry.Folder(Key.of("a/"), new Tally(2, 3, true), 0));
        assertThat(entries.getLast())
                .isInstanceOfSatisfying(
                        FolderEntry.Leaf.class,
                        leaf -> assertThat(leaf.event().revision()).isEqualTo(then));
    }

    @Test
    void activity_isCounted_andLargeChangesAreNamed() {
        long before = client.put("a", "1").stampMs();
        Operation[] puts = new Operation[5];
        for (int i = 0; i < puts.length; i++) {
            puts[i] = Operation.put("many/" + i, "x");
        }
        long large = client.commit(Transaction.of(puts)).revision();
        client.delete("a");

        Activity activity = client.survey()
                .activity(KeyRange.prefix(""), Instant.ofEpochMilli(before), Instant.ofEpochMilli(before + 4), 2);
        assertThat(activity.parts()).containsExactly(new Activity.Part(6, 0), new Activity.Part(0, 1));
        assertThat(activity.isExact()).isTrue();
        assertThat(activity.large()).isEqualTo(client.survey().largeChanges(0)).hasSize(1);
        assertThat(activity.large().getFirst())
                .isEqualTo(new LargeChange(large, before + 1, "", KeyRange.prefix("many/"), 5, 0));
    }

    @Test
    void server_tellsWhatItDoesAndHolds() {
        assertThat(client.monitor().slowCalls(Duration.ofMillis(20), 0))
                .singleElement()
                .satisfies(call -> {
                    assertThat(call.total()).isEqualTo(Duration.ofNanos(41_500_000));
                    assertThat(call.stages()).containsEntry("commit", Duration.ofMillis(40));
                });
        PulseSample sample = client.monitor().pulse(Instant.EPOCH).getFirst();
        assertThat(sample.writes())
                .isEqualTo(new PulseSample.Rate(34, Duration.ofNanos(750_000), Duration.ofNanos(4_250_000)));
        assertThat(client.monitor().files())
                .containsExactly(new FileUse("journal/00000001.seg", 4096, 1000, 200, 30, true));
    }
}
