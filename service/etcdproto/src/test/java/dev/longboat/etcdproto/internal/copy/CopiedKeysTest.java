package dev.longboat.etcdproto.internal.copy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.longboat.api.KeyRange;
import org.junit.jupiter.api.Test;

/// Which parts of a range a live copy takes from etcd.
final class CopiedKeysTest {
    private static final CopiedKeys APP = new CopiedKeys(ByteString.copyFromUtf8("/app/"));

    @Test
    void copyOfEverything_lacksOnlyTheStateOfImports() {
        CopiedKeys all = new CopiedKeys(ByteString.EMPTY);

        assertThat(all.spans(KeyRange.all())).isTrue();
        assertThat(all.within(KeyRange.all()))
                .containsExactly(KeyRange.between("", ".longboat/import/"), KeyRange.from(".longboat/import0"));
    }

    @Test
    void rangeBeyondThePrefix_isCutAtBothEnds() {
        assertThat(APP.within(KeyRange.all())).containsExactly(KeyRange.prefix("/app/"));
        assertThat(APP.within(KeyRange.from("/app/m"))).containsExactly(KeyRange.between("/app/m", "/app0"));
        assertThat(APP.within(KeyRange.between("/", "/app/m"))).containsExactly(KeyRange.between("/app/", "/app/m"));
        assertThat(APP.spans(KeyRange.from("/app/m"))).isFalse();
        assertThat(APP.spans(KeyRange.prefix("/app/m"))).isTrue();
    }

    @Test
    void rangeBesideThePrefix_hasNoPart() {
        assertThat(APP.within(KeyRange.prefix("/a/"))).isEmpty();
        assertThat(APP.within(KeyRange.prefix("/b/"))).isEmpty();
    }
}
