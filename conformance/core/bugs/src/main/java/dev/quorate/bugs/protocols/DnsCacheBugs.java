package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.replication.dnscache.DnsCache;
import dev.quorate.replication.dnscache.Message;
import dev.quorate.replication.dnscache.Message.Query;
import dev.quorate.replication.dnscache.Message.Response;
import dev.quorate.replication.dnscache.Node;
import java.util.Optional;

/** Bugs of caches with a time to live. */
@Planted(in = DnsCache.class, spec = "dns-cache", simulate = "3 chaos stragglers=0.3 clients=10 think=20")
public final class DnsCacheBugs {
    private DnsCacheBugs() {}

    @Bug(
            value = "The time to live starts when the response arrives.",
            method = "remember",
            model = "dns-cache/from-arrival",
            seen = {
                "DNSCrypt/encrypted-dns-server#33 the time to live starts again in each cache on the way",
                "hickory-dns/hickory-dns#1751 the same"
            })
    public static Node lifeStartsOnArrival(Original<Node> remember, Node s, Optional<Command> value, int at) {
        return remember.call(s, value, s.clock());
    }

    @Bug(
            value = "Cached values never expire.",
            method = "expire",
            model = "dns-cache/never-expire",
            seen = {
                "SagerNet/sing-box#297 an answer is served from the cache long after its time",
                "inverse-inc/packetfence#1158 the same"
            })
    public static Node neverExpires(Node s) {
        return s;
    }

    @Bug(value = "A value expires one tick too late.", method = "expire")
    public static Node lateExpiry(Original<Node> expire, Node s) {
        return expire.call(s.withClock(s.clock() - 1)).withClock(s.clock());
    }

    @Bug(value = "A client gets no answer, because the response has expired.", method = "handleResponse")
    public static Step<Node, Message> expiredAnswer(Original<Step<Node, Message>> handle, Node s, Response m) {
        return s.cache().isPresent()
                ? Step.to(s)
                : Step.to(handle.call(s, m).state().withReading(false));
    }

    @Bug(value = "A late response replaces the cached value.", method = "handleResponse")
    public static Step<Node, Message> replacedValue(Original<Step<Node, Message>> handle, Node s, Response m) {
        Step<Node, Message> step = handle.call(s.withCache(Optional.empty()), m);
        return step.state().cache().isPresent() ? step : Step.to(s);
    }

    @Bug(value = "A resolver accepts a write.", method = "write")
    public static Step<Node, Message> writeAtResolver(NodeId n, Node s, Command v) {
        return Step.to(s.withValue(Optional.of(v)));
    }

    @Bug(value = "A restarted resolver keeps its cache.", method = "durable")
    public static Node keptCache(Node s) {
        return s.withReading(false);
    }

    @Bug(value = "A restart sets the clock back.", method = "durable", model = "dns-cache/forget-time")
    public static Node clockSetBack(Original<Node> durable, Node s) {
        return durable.call(s).withClock(0);
    }

    @Bug(value = "A restarted authority forgets its value.", method = "durable", model = "dns-cache/forget-value")
    public static Node forgottenValue(Original<Node> durable, Node s) {
        return durable.call(s).withValue(Optional.empty());
    }

    @Bug(
            value = "A resolver caches a value that nobody has written.",
            method = "remember",
            model = "dns-cache/invented")
    public static Node inventedValue(Original<Node> remember, Node s, Optional<Command> value, int at) {
        return remember.call(s, Optional.of(new Command("invented")), at);
    }

    @Bug(value = "The authority does not answer.", method = "handleQuery", model = "dns-cache/silent")
    public static Step<Node, Message> silentAuthority(Node s, Query m) {
        return Step.to(s);
    }
}
