/// The connection to a running etcd: its options, its calls and their failures.
@NullMarked
package dev.longboat.cli.verbs.etcd.connection;

import org.jspecify.annotations.NullMarked;
