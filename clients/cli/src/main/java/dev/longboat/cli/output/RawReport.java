package dev.longboat.cli.output;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.Value;
import dev.longboat.api.WatchEvent;
import dev.longboat.client.ServerStat;
import dev.longboat.client.SurveyCalls.WaitingRule;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;

/// Writes keys and values as plain bytes, for pipes and files. Confined to the main thread.
public final class RawReport implements Report {
    private final StandardOutput stdout;
    private final ZoneId zone;

    public RawReport(StandardOutput stdout, ZoneId zone) {
        this.stdout = stdout;
        this.zone = zone;
    }

    @Override
    public void written(KeyVersion version) throws IOException {
        stdout.line(Long.toString(version.revision()));
    }

    /// Writes exactly the bytes of the value, without a newline (L3).
    @Override
    public void found(KeyValue pair) throws IOException {
        stdout.bytes(pair.value());
    }

    @Override
    public void deleted(List<Key> asked, List<Key> deleted) throws IOException {
        stdout.line(Integer.toString(deleted.size()));
    }

    @Override
    public Rows rows(boolean keysOnly, Detail detail) {
        return new Rows() {
            @Override
            public void row(KeyValue pair) throws IOException {
                stdout.bytes(pair.key());
                if (!keysOnly && pair.value().isLoaded()) {
                    stdout.text("\t").bytes(pair.value());
                }
                stdout.text("\n");
            }

            @Override
            public void end() {}
        };
    }

    @Override
    public void change(WatchEvent event, boolean keysOnly) throws IOException {
        stdout.text(event.revision() + (event instanceof WatchEvent.Put ? "\tput\t" : "\tdeleted\t"))
                .bytes(event.key());
        if (event instanceof WatchEvent.Put put
                && !keysOnly
                && put.now().value().isLoaded()) {
            stdout.text("\t").bytes(put.now().value());
        }
        stdout.text("\n");
    }

    @Override
    public void count(long keys) throws IOException {
        stdout.line(Long.toString(keys));
    }

    @Override
    public void stat(ServerStat stat, List<PrefixHorizon> rules, List<WaitingRule> waits) throws IOException {
        fields(StatFields.of(stat, rules, waits, zone));
    }

    @Override
    public void facts(Facts facts) throws IOException {
        fields(facts.fields());
    }

    /// Writes only the rows, with tabs between the cells. If there are no rows, writes the facts in
    /// `head`.
    @Override
    public void records(Facts head, Records records) throws IOException {
        if (records.rows().isEmpty()) {
            fields(head.fields());
        }
        for (List<Object> row : records.rows()) {
            for (int i = 0; i < row.size(); i++) {
                stdout.text(i == 0 ? "" : "\t");
                switch (row.get(i)) {
                    case Key key -> stdout.bytes(key);
                    case Value value -> stdout.bytes(value);
                    default -> stdout.text(Records.shown(row.get(i)));
                }
            }
            stdout.text("\n");
        }
    }

    @Override
    public void more(Records records) throws IOException {
        records(new Facts(), records);
    }

    private void fields(List<StatFields.Field> fields) throws IOException {
        for (StatFields.Field field : fields) {
            stdout.line(field.name() + "=" + field.value());
        }
    }
}
