/**
 * Lets clients of etcd use a cluster: its gRPC API, version 3. {@link dev.quorate.server.etcd.EtcdPort} lists the services,
 * and {@link dev.quorate.server.etcd.FrontEnd} connects them with the cluster.
 *
 * <p>The messages come from etcd's own definitions. What they do not contain is read and written by field number.
 *
 * <p>{@link dev.quorate.server.etcd.EtcdClient} is a small client, for {@code quorate client}, tests and benchmarks.
 */
@NullMarked
package dev.quorate.server.etcd;

import org.jspecify.annotations.NullMarked;
