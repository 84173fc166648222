/** Lets clients of ZooKeeper use a cluster. {@link dev.quorate.server.service.ReplicatedService} is what they see of it. */
@NullMarked
package dev.quorate.server.zookeeper;

import org.jspecify.annotations.NullMarked;
