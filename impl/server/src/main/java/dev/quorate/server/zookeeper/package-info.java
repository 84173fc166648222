/** Lets clients of ZooKeeper use a cluster. {@link dev.quorate.server.service.ReplicatedService} is what they see of it. */
package dev.quorate.server.zookeeper;
