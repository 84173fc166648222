package dev.quorate.server.operators;

import dev.quorate.server.net.Tls;
import java.util.Optional;

/**
 * Who may operate a cluster, and how its servers ask each other to do so.
 *
 * @param cluster its name
 * @param superuser the name and the hashed password of ZooKeeper's superuser
 */
public record Access(String cluster, Optional<Tls> tls, Optional<String> superuser) {}
