package dev.quorate.server.etcd;

import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.service.ServerView;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberAddResponse;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberPromoteResponse;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MemberRemoveResponse;
import io.etcd.jetcd.api.MemberUpdateRequest;
import io.grpc.Status.Code;
import java.util.List;
import java.util.Set;

/** Lists and changes the members of the cluster. */
record ClusterService(FrontEnd frontEnd, ServerView view, boolean isSecure) {
    /** A field that jetcd's classes lack: whether only a server that is up to date may list the members. */
    private static final int LINEARIZABLE = 1;

    void addTo(Methods methods) {
        methods.add("etcdserverpb.Cluster/MemberList", MemberListRequest.getDefaultInstance(), this::list)
                .add("etcdserverpb.Cluster/MemberAdd", MemberAddRequest.getDefaultInstance(), this::add)
                .add("etcdserverpb.Cluster/MemberRemove", MemberRemoveRequest.getDefaultInstance(), this::remove)
                .add("etcdserverpb.Cluster/MemberPromote", MemberPromoteRequest.getDefaultInstance(), this::promote)
                .add("etcdserverpb.Cluster/MemberUpdate", MemberUpdateRequest.getDefaultInstance(), (request, call) -> {
                    throw Errors.notSupported(
                            "changing the address of a member; start that server with another --advertise");
                });
    }

    private void list(MemberListRequest request, Call call) {
        if (Messages.number(request.getUnknownFields(), LINEARIZABLE) == 0) {
            list(call);
        } else {
            frontEnd.read(call, state -> list(call));
        }
    }

    private void list(Call call) {
        call.reply(MemberListResponse.newBuilder()
                .setHeader(frontEnd.header())
                .addAllMembers(view.membersInLog().stream().map(this::message).toList()));
    }

    private List<Member> members() {
        return view.members().stream().map(this::message).toList();
    }

    private Member message(ServerView.Member member) {
        String scheme = isSecure ? "https://" : "http://";
        Member.Builder message = Member.newBuilder()
                .setID(Messages.id(member.name()))
                .setName(member.name())
                .addPeerURLs(scheme + member.address())
                .setIsLearner(member.isLearner());
        member.clients().ifPresent(clients -> message.addClientURLs(scheme + clients));
        return message.build();
    }

    private void add(MemberAddRequest request, Call call) {
        if (request.getPeerURLsCount() != 1 || !request.getPeerURLs(0).matches("https?://[^/]+")) {
            throw Errors.of(Code.INVALID_ARGUMENT, "given member URLs are invalid");
        }
        String address = request.getPeerURLs(0).replaceFirst("https?://", "");
        frontEnd.await(view.add(address, request.getIsLearner()), call, () -> {
            MemberAddResponse.Builder response =
                    MemberAddResponse.newBuilder().setHeader(frontEnd.header()).addAllMembers(members());
            view.members().stream()
                    .filter(member -> member.address().equals(address))
                    .forEach(member -> response.setMember(message(member)));
            call.reply(response);
        });
    }

    private void remove(MemberRemoveRequest request, Call call) {
        String name = frontEnd.member(request.getID()).name();
        frontEnd.await(
                view.change(Set.of(), Set.of(name)),
                call,
                () -> call.reply(MemberRemoveResponse.newBuilder()
                        .setHeader(frontEnd.header())
                        .addAllMembers(members())));
    }

    private void promote(MemberPromoteRequest request, Call call) {
        ServerView.Member member = frontEnd.member(request.getID());
        if (!member.isLearner()) {
            throw Errors.of(Code.FAILED_PRECONDITION, "can only promote a learner member");
        }
        frontEnd.await(
                view.promote(member.name()),
                call,
                () -> call.reply(MemberPromoteResponse.newBuilder()
                        .setHeader(frontEnd.header())
                        .addAllMembers(members())));
    }
}
