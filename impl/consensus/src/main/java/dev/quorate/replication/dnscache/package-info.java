/**
 * Caches whose entries expire after a fixed time, as in the Domain Name System. A reader may see an old value, but only
 * for a limited time. Read {@link dev.quorate.replication.dnscache.DnsCache} beside
 * {@code specs/replication/DnsCache.tla}.
 */
@NullMarked
package dev.quorate.replication.dnscache;

import org.jspecify.annotations.NullMarked;
