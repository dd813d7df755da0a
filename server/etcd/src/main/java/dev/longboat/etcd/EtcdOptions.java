package dev.longboat.etcd;

import java.time.Duration;

/// What an operator may choose about the etcd API. Immutable.
///
/// @param requestBytesMax the longest request, encoded
/// @param txnOperationsMax the most compares, and the most operations in each branch, of a Txn
/// @param answerBytesMax the longest response
/// @param progressInterval how often an idle watcher with `progress_notify` is told the revision
public record EtcdOptions(
        int requestBytesMax, int txnOperationsMax, int answerBytesMax, Duration progressInterval, EtcdVersion version) {
    /// The defaults of etcd. A message has less than 2 GiB, with its other fields.
    public static final EtcdOptions DEFAULTS =
            new EtcdOptions(1536 << 10, 128, 2047 << 20, Duration.ofMinutes(10), EtcdVersion.DEFAULT);

    public EtcdOptions withRequestBytesMax(int bytes) {
        return new EtcdOptions(bytes, txnOperationsMax, answerBytesMax, progressInterval, version);
    }

    public EtcdOptions withTxnOperationsMax(int operations) {
        return new EtcdOptions(requestBytesMax, operations, answerBytesMax, progressInterval, version);
    }

    public EtcdOptions withAnswerBytesMax(int bytes) {
        return new EtcdOptions(requestBytesMax, txnOperationsMax, bytes, progressInterval, version);
    }

    public EtcdOptions withProgressInterval(Duration interval) {
        return new EtcdOptions(requestBytesMax, txnOperationsMax, answerBytesMax, interval, version);
    }

    public EtcdOptions withVersion(EtcdVersion claimed) {
        return new EtcdOptions(requestBytesMax, txnOperationsMax, answerBytesMax, progressInterval, claimed);
    }
}
