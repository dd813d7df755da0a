/// The verb `kube`: reads and restores the objects of Kubernetes, through the module `kube`.
@NullMarked
package dev.longboat.cli.verbs.kube;

import org.jspecify.annotations.NullMarked;
