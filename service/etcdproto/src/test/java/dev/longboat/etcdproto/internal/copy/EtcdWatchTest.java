package dev.longboat.etcdproto.internal.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/// A checkpoint may rest only on reports of progress that cannot overtake events.
final class EtcdWatchTest {
    @Test
    void progress_isTrusted_onlyInReleasesThatOrderIt() {
        assertThat(List.of("3.4.31", "3.5.13", "3.6.0", "3.7.0-alpha.0")).allMatch(EtcdWatch::hasExactProgress);
        assertThat(List.of("3.3.40", "3.4.30", "3.5.12", "")).noneMatch(EtcdWatch::hasExactProgress);
    }
}
