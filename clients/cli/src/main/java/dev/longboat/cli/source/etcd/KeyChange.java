package dev.longboat.cli.source.etcd;

import dev.longboat.api.KeyVersion;

/// A put or a delete in a snapshot of etcd, without the value. Immutable.
///
/// @param version has the version 0 for a delete
/// @param offset where its record lies in the file
/// @param bytes the length of that record
/// @param crc32c the checksum that the record had when it was first read
record KeyChange(KeyVersion version, long offset, int bytes, int crc32c) {
    boolean isDelete() {
        return version.version() == 0;
    }
}
