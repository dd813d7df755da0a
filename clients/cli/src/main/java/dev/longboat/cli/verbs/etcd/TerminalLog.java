package dev.longboat.cli.verbs.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.run.Call;
import dev.longboat.etcdproto.internal.connection.Sentence;
import dev.longboat.etcdproto.internal.copy.CopyLog;
import dev.longboat.etcdproto.internal.copy.WireKeys;

/// Tells the user how a copy is going, in their language. Confined to the main thread.
record TerminalLog(Call call) implements CopyLog {
    static Phrase phrase(Sentence sentence) {
        return new Phrase(
                sentence.english(),
                sentence.arguments().stream()
                        .map(it -> it instanceof ByteString key ? ShownText.of(WireKeys.key(key)) : it)
                        .toList());
    }

    @Override
    public void say(Sentence sentence) {
        call.say(phrase(sentence));
    }

    @Override
    public CopyLog.Status status() {
        StatusLine line = new StatusLine(call.here());
        return new CopyLog.Status() {
            @Override
            public void progress(long keys, long keysTotal) {
                line.progress(keys, keysTotal);
            }

            @Override
            public void show(Sentence state) {
                line.show(phrase(state));
            }

            @Override
            public void close() {
                line.close();
            }
        };
    }
}
