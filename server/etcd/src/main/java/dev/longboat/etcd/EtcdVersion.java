package dev.longboat.etcd;

/// The version of etcd that the server claims to be. Clients choose their paths and features by it.
/// Immutable.
///
/// @param server three numbers, such as `3.5.24`
public record EtcdVersion(String server) {
    /// Kubernetes serves consistent lists from its cache only from 3.5.13 on, and kubeadm asks for
    /// 3.5.24.
    public static final EtcdVersion DEFAULT = new EtcdVersion("3.5.24");

    /// The first two numbers.
    public String minor() {
        return server.substring(0, server.lastIndexOf('.'));
    }
}
