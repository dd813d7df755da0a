package dev.longboat.cli.output;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Note;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.WatchEvent;
import dev.longboat.client.ServerStat;
import dev.longboat.client.SurveyCalls.WaitingRule;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Writes answers as the original client of the basic interface did. Confined to the main thread.
public record ClassicReport(StandardOutput stdout, ClassicWords words) implements Report {
    @Override
    public void written(KeyVersion version) throws IOException {
        stdout.line(words.written());
    }

    @Override
    public void found(KeyValue pair) throws IOException {
        stdout.line(words.value() + ShownText.block(pair.value()));
    }

    @Override
    public void missing(Key key) throws IOException {
        stdout.line(words.missing());
    }

    @Override
    public void deleted(List<Key> asked, List<Key> deleted) throws IOException {
        stdout.line("%d/%d".formatted(deleted.size(), asked.size()));
    }

    @Override
    public void count(long keys) throws IOException {
        stdout.line(words.keys() + keys);
    }

    /// The number of pairs comes first, so all pairs are collected as text before anything is
    /// written.
    @Override
    public Rows rows(boolean keysOnly, Detail detail) {
        List<String> lines = new ArrayList<>();
        return new Rows() {
            @Override
            public void row(KeyValue pair, Note note) {
                String value = keysOnly ? "" : ": " + ShownText.block(pair.value());
                lines.add("  - " + ShownText.of(pair.key()) + value);
            }

            @Override
            public void end() throws IOException {
                stdout.line(lines.isEmpty() ? words.noPairs() : words.pairs().formatted(lines.size()));
                for (String line : lines) {
                    stdout.line(line);
                }
            }
        };
    }

    @Override
    public void stat(ServerStat stat, List<PrefixHorizon> rules, List<WaitingRule> waits, ZoneId zone)
            throws IOException {
        ServerStat.Totals totals = stat.totals();
        stdout.line(words.statistics());
        stdout.line(words.keys() + stat.keys());
        stdout.line(words.requests() + (totals.sets() + totals.gets() + totals.prefixes()));
        stdout.line(
                words.started() + Facts.LOCAL_SECONDS.format(stat.startTime().atZone(zone)));
    }

    @Override
    public void change(WatchEvent event, boolean keysOnly) throws IOException {
        String value = event instanceof WatchEvent.Put put && !keysOnly
                ? ": " + ShownText.block(put.now().value())
                : "";
        stdout.line((event instanceof WatchEvent.Put ? "  + " : "  - ") + ShownText.of(event.key()) + value);
    }

    @Override
    public void records(Facts head, Records records) throws IOException {
        facts(head);
        for (List<Object> row : records.rows()) {
            stdout.line(row.stream().map(Records::shown).collect(Collectors.joining(" ")));
        }
    }

    /// The classic client had no such verbs, so their names are written as they are.
    @Override
    public void facts(Facts facts) throws IOException {
        for (Facts.Field field : facts.fields()) {
            stdout.line(field.name() + ": " + field.value());
        }
    }
}
