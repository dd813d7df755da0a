/// The connection to a running etcd: its address, its credentials, its calls and their failures.
@NullMarked
package dev.longboat.etcdproto.internal.connection;

import org.jspecify.annotations.NullMarked;
