package dev.longboat.etcdproto.internal.connection;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Owns a channel to each member of an etcd. After a failure it reads the certificates again, so it
/// takes up renewed ones when they are needed. Safe for concurrent use.
final class EtcdDialer implements AutoCloseable {
    private final List<String> members;
    private final Optional<EtcdTls.Reader> files;
    private Optional<EtcdTls> tls = Optional.empty();
    private List<ManagedChannel> channels = List.of();
    private boolean isClosed;

    /// @param files empty for clear text
    EtcdDialer(List<String> members, Optional<EtcdTls.Reader> files) throws IOException {
        this.members = members;
        this.files = files;
        load();
    }

    private void load() throws IOException {
        Optional<EtcdTls> read = files.isPresent() ? Optional.of(files.get().read()) : Optional.empty();
        if (channels.isEmpty() || !read.equals(tls)) {
            ChannelCredentials credentials =
                    read.isPresent() ? read.get().credentials() : InsecureChannelCredentials.create();
            channels.forEach(ManagedChannel::shutdownNow);
            channels = members.stream()
                    .map(member -> Grpc.newChannelBuilder(member, credentials)
                            .disableServiceConfigLookUp()
                            .maxInboundMessageSize(Integer.MAX_VALUE)
                            .build())
                    .toList();
            tls = read;
        }
    }

    /// Returns the channel of the member whose turn it is.
    synchronized ManagedChannel channel(int turn) {
        return channels.get(turn % channels.size());
    }

    /// Makes the next call of a member connect anew, without waiting for gRPC's backoff.
    synchronized void redial(int turn) {
        if (isClosed) {
            return;
        }
        channel(turn).enterIdle();
        try {
            load();
        } catch (IOException _) {
            // A renewal may have written only one of the files so far.
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
