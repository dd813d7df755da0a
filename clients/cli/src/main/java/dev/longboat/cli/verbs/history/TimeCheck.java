package dev.longboat.cli.verbs.history;

import com.google.protobuf.ByteString;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchQuery;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.Backup;
import dev.longboat.cli.source.ServerSource;
import dev.longboat.cli.verbs.options.SourceRecords;
import dev.longboat.client.LongboatException;
import dev.longboat.etcdproto.internal.copy.TimeDoubt;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Makes sure that a live copy knows what some keys were in etcd at a time. Confined to the main
/// thread.
///
/// @param prefix that of the copy
record TimeCheck(Call call, ByteString prefix, List<KeyRange> keys, Instant time) {
    /// Warns or fails as [TimeDoubt#judge] says.
    ///
    /// @param revision that of the call's source at the time
    void run(long revision) {
        Optional<TimeDoubt> doubt = TimeDoubt.of(new SourceRecords(call.source()), prefix, time, revision);
        call.backup().ifPresent(this::askServer);
        doubt.ifPresent(it -> call.backup().ifPresentOrElse(backup -> addFrom(backup, it), () -> addFromServer(it)));
        doubt.flatMap(TimeDoubt::judge)
                .ifPresent(changes -> call.say(
                        "warning: the copy has no record of its outages at that time, so etcd may have made these changes before it: %s",
                        changes));
    }

    /// A backup that was taken during an outage knows nothing of it, but its server may.
    private void askServer(Backup backup) {
        if (!backup.storeId().equals(Optional.of(call.client().stat().storeId()))) {
            return;
        }
        try {
            long revision = call.client().findRevision(time).revision();
            TimeDoubt.of(new SourceRecords(new ServerSource(call.client())), prefix, time, revision)
                    .filter(it -> it.outage().isPresent() && it.until() > backup.revision())
                    .ifPresent(it -> {
                        addFromServer(it);
                        var _ = it.judge();
                    });
        } catch (LongboatException.InvalidRequest _) {
            // The server has forgotten or lost that time, which is why a backup is read.
        }
    }

    private void addFromServer(TimeDoubt doubt) {
        for (KeyRange range : keys) {
            try (Watch watch = call.client()
                    .watch(WatchQuery.of(range).from(doubt.after() + 1).withoutValues())) {
                while (watch.revision() < doubt.until()) {
                    watch.next().events().forEach(event -> doubt.add(event.revision(), ShownText.of(event.key())));
                }
            }
        }
    }

    private void addFrom(Backup backup, TimeDoubt doubt) {
        for (KeyRange range : keys) {
            try (Stream<KeyEvent> events = backup.lastEvents(range)) {
                events.filter(last -> last.revision() > doubt.after())
                        .map(KeyEvent::key)
                        .forEach(key -> addLast(backup, key, doubt));
            }
        }
    }

    private static void addLast(Backup backup, Key key, TimeDoubt doubt) {
        backup.history(new HistoryQuery(key, View.NEWEST, doubt.until() + 1, 1, true))
                .events()
                .forEach(event -> doubt.add(event.revision(), ShownText.of(key)));
    }
}
