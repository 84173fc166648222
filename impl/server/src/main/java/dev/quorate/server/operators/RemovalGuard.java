package dev.quorate.server.operators;

import com.google.common.collect.Maps;
import dev.quorate.core.NodeId;
import dev.quorate.server.admin.MemberChanges;
import dev.quorate.server.admin.Request.MemberStep;
import dev.quorate.server.admin.Response;
import dev.quorate.server.members.Member;
import dev.quorate.server.members.Membership;
import java.util.Map;
import java.util.Optional;

/** A change goes on after its client has given up. This keeps it from admitting a server that was removed since it began. */
public final class RemovalGuard implements MemberChanges.Cluster {
    private final MemberChanges.Cluster cluster;
    private final Membership membership;
    private final Map<NodeId, Optional<Member>> earlier;

    RemovalGuard(MemberChanges.Cluster cluster, Membership membership) {
        this.cluster = cluster;
        this.membership = membership;
        earlier = Maps.toMap(membership.heardOf(), membership::removal);
    }

    @Override
    public Response.Members members() {
        return cluster.members();
    }

    @Override
    public void change(NodeId member, MemberStep step) {
        Optional<Member> removal = membership.removal(member);
        if (step == MemberStep.ADMIT && removal.isPresent() && !removal.equals(earlier.get(member))) {
            throw new IllegalArgumentException("server " + member + " was removed meanwhile");
        }
        cluster.change(member, step);
    }

    @Override
    public void pause(long millis) {
        cluster.pause(millis);
    }
}
