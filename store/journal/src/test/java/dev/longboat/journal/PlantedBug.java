package dev.longboat.journal;

import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import dev.longboat.testkit.DelegatingDisk;
import java.io.IOException;
import java.nio.ByteBuffer;

/// Mistakes that a journal could make. Here, the disk or the chain below the journal makes them. A
/// crash test that does not find them proves nothing. Most of them change or omit a sync that must
/// come before something else. Immutable.
enum PlantedBug {
    /// The journal without a mistake.
    NONE,

    /// Batches are acknowledged when the operating system has received them (J2).
    BATCHES_ARE_NOT_SYNCED {
        @Override
        Disk disk(Disk disk) {
            return new DelegatingDisk(disk) {
                @Override
                public DiskFile create(String name, WriteMode mode) throws IOException {
                    return buffered(super.create(name, WriteMode.BUFFERED));
                }
            };
        }
    },

    /// Only the first block of a batch is synced (J2).
    LATER_BLOCKS_ARE_NOT_SYNCED {
        @Override
        Disk disk(Disk disk) {
            return new DelegatingDisk(disk) {
                @Override
                public DiskFile create(String name, WriteMode mode) throws IOException {
                    DiskFile late = super.create(name, mode);
                    return mode == WriteMode.BUFFERED ? late : firstBlockOnly(late, openLater(name));
                }

                private DiskFile openLater(String name) throws IOException {
                    return super.openToWrite(name, WriteMode.BUFFERED);
                }
            };
        }
    },

    /// A segment joins the chain before its header is durable (J6).
    HEADER_IS_NOT_SYNCED {
        @Override
        Disk disk(Disk disk) {
            return new DelegatingDisk(disk) {
                @Override
                public DiskFile create(String name, WriteMode mode) throws IOException {
                    DiskFile file = super.create(name, mode);
                    return mode == WriteMode.BUFFERED ? file : headerLater(file, openLater(name));
                }

                private DiskFile openLater(String name) throws IOException {
                    return super.openToWrite(name, WriteMode.BUFFERED);
                }
            };
        }
    },

    /// A segment joins the chain although its name is not durable and never will be (J6).
    SEGMENT_NAME_IS_NOT_SYNCED {
        @Override
        Disk disk(Disk disk) {
            return new DelegatingDisk(disk) {
                @Override
                public void syncDirectory(String directory) throws IOException {
                    if (directory.isEmpty()) {
                        super.syncDirectory(directory);
                    }
                }
            };
        }
    },

    /// A segment joins the chain first, and its name is made durable right after that (J6).
    SEGMENT_NAME_IS_SYNCED_AFTER_CHAINING {
        @Override
        Disk disk(Disk disk) {
            return new DelegatingDisk(disk) {
                private boolean due;

                @Override
                public void syncDirectory(String directory) throws IOException {
                    if (directory.isEmpty()) {
                        super.syncDirectory(directory);
                        if (due) {
                            due = false;
                            super.syncDirectory(JournalFiles.DIRECTORY);
                        }
                    } else {
                        due = true;
                    }
                }
            };
        }
    },

    /// An edit of the chain counts before the new name of its file is durable (J6).
    CHAIN_NAME_IS_NOT_SYNCED {
        @Override
        Disk disk(Disk disk) {
            return new DelegatingDisk(disk) {
                @Override
                public void syncDirectory(String directory) throws IOException {
                    if (!directory.isEmpty()) {
                        super.syncDirectory(directory);
                    }
                }
            };
        }
    },

    /// The file with an edit of the chain is renamed before its bytes are durable.
    CHAIN_BYTES_ARE_NOT_SYNCED {
        @Override
        Disk disk(Disk disk) {
            return new DelegatingDisk(disk) {
                @Override
                protected DiskFile written(DiskFile file) {
                    return file.name().equals(FileChain.NEW_NAME) ? withoutSync(file) : file;
                }
            };
        }
    },

    /// Frames are acknowledged in a segment that is not durably in the chain (J6).
    CHAIN_IS_EXTENDED_TOO_LATE {
        @Override
        FileChain chain(Disk disk) throws IOException {
            return new FileChain(disk) {
                private boolean due;
                private int dueEnd;
                private ChainedSegment dueNext = new ChainedSegment(1, 1, ChainedSegment.OPEN);

                @Override
                public void extend(int endOfLast, ChainedSegment next) throws IOException {
                    if (due) {
                        super.extend(dueEnd, dueNext);
                    }
                    due = true;
                    dueEnd = endOfLast;
                    dueNext = next;
                }
            };
        }
    },

    /// Frames are acknowledged as soon as they are gathered (J2).
    ACKNOWLEDGED_BEFORE_SYNC,

    /// An entry that makes an extent visible is begun before the extent is synced.
    EXTENT_IS_NOT_SYNCED_FIRST,

    /// A batch that did not fit on a full disk is reported absent, but stays there (J3).
    FULL_BATCH_IS_NOT_TAKEN_BACK {
        @Override
        Disk disk(Disk disk) {
            return new DelegatingDisk(disk) {
                @Override
                protected DiskFile written(DiskFile file) {
                    return new DelegatingFile(file) {
                        private boolean failed;

                        @Override
                        public int write(ByteBuffer source, long position) throws IOException {
                            if (failed && isZeroBlock(source)) {
                                source.position(source.limit());
                                return Disk.BLOCK_BYTES;
                            }
                            try {
                                return super.write(source, position);
                            } catch (IOException e) {
                                failed = true;
                                throw e;
                            }
                        }
                    };
                }
            };
        }
    },

    /// A failed sync is repeated, and the journal relies on the second result (J3).
    FAILED_SYNC_IS_RETRIED {
        @Override
        Disk disk(Disk disk) {
            return new SyncingDisk(disk) {
                @Override
                void sync(DiskFile file) throws IOException {
                    try {
                        super.sync(file);
                    } catch (IOException _) {
                        super.sync(file);
                    }
                }
            };
        }
    };

    /// Returns the disk that a journal with this mistake uses.
    Disk disk(Disk disk) {
        return disk;
    }

    /// Returns the chain that a journal with this mistake uses.
    FileChain chain(Disk disk) throws IOException {
        return new FileChain(disk);
    }

    private static DiskFile buffered(DiskFile file) {
        return new DelegatingDisk.DelegatingFile(file);
    }

    private static boolean isZeroBlock(ByteBuffer source) {
        return source.remaining() == Disk.BLOCK_BYTES && source.getLong(source.position()) == 0;
    }

    private static DiskFile withoutSync(DiskFile file) {
        return new DelegatingDisk.DelegatingFile(file) {
            @Override
            public void sync(SyncKind kind) {}
        };
    }

    private static DiskFile headerLater(DiskFile durable, DiskFile unsynced) {
        return new DelegatingDisk.DelegatingFile(durable) {
            @Override
            public int write(ByteBuffer source, long position) throws IOException {
                return position == 0 ? unsynced.write(source, position) : super.write(source, position);
            }

            @Override
            public void sync(SyncKind kind) {}
        };
    }

    private static DiskFile firstBlockOnly(DiskFile durable, DiskFile unsynced) {
        return new DelegatingDisk.DelegatingFile(durable) {
            @Override
            public int write(ByteBuffer source, long position) throws IOException {
                ByteBuffer first = source.slice(source.position(), Disk.BLOCK_BYTES);
                ByteBuffer later =
                        source.slice(source.position() + Disk.BLOCK_BYTES, source.remaining() - Disk.BLOCK_BYTES);
                int count = super.write(first, position);
                if (later.hasRemaining()) {
                    count += unsynced.write(later, position + count);
                }
                source.position(source.position() + count);
                return count;
            }
        };
    }
}
