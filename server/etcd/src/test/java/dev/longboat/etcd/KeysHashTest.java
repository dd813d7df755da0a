package dev.longboat.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.etcdproto.HashKVRequest;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.MaintenanceGrpc;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import java.time.Duration;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/// Nodes of different releases compare this hash, so what it covers must not change.
final class KeysHashTest {
    @Test
    void hashKv_isTheChecksumOfEtcdsMessages_eachFollowedByItsValue() {
        try (OpenEtcd etcd = new OpenEtcd()) {
            long lease = etcd.store.grant(Duration.ofHours(1)).id();
            etcd.store.put("a", "first");
            etcd.store.put("a", "second");
            etcd.store.put("b".repeat(300), "");
            etcd.kv.put(PutRequest.newBuilder()
                    .setKey(OpenEtcd.bytes("c"))
                    .setLease(lease)
                    .build());
            RangeRequest all = RangeRequest.newBuilder()
                    .setKey(OpenEtcd.bytes("a"))
                    .setRangeEnd(OpenEtcd.bytes("z"))
                    .build();
            CRC32C expected = new CRC32C();
            for (KeyValue pair : etcd.kv.range(all).getKvsList()) {
                expected.update(pair.toBuilder().clearValue().build().toByteArray());
                expected.update(pair.getValue().toByteArray());
            }

            assertThat(MaintenanceGrpc.newBlockingStub(etcd.channel)
                            .hashKV(HashKVRequest.getDefaultInstance())
                            .getHash())
                    .isEqualTo((int) expected.getValue());
        }
    }
}
