package dev.longboat.server.config;

import dev.longboat.etcd.EtcdOptions;
import java.util.Optional;

/// What makes a server serve the etcd API. Immutable.
///
/// @param port 0 for a free one
/// @param url where clients reach it; empty to work that out from the addresses
public record EtcdConfig(int port, Optional<String> url, EtcdOptions options) {}
