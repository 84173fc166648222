package dev.quorate.server.etcd;

import dev.quorate.server.grpc.Methods;
import io.etcd.jetcd.api.AuthDisableRequest;
import io.etcd.jetcd.api.AuthDisableResponse;
import io.grpc.Status.Code;
import java.util.List;

/** Says that there are no users and roles. Who has a certificate may read and write all keys. */
final class AuthService {
    private static final String SERVICE = "etcdserverpb.Auth/";
    private static final List<String> UNSUPPORTED = List.of(
            "AuthEnable",
            "UserAdd",
            "UserGet",
            "UserList",
            "UserDelete",
            "UserChangePassword",
            "UserGrantRole",
            "UserRevokeRole",
            "RoleAdd",
            "RoleGet",
            "RoleList",
            "RoleDelete",
            "RoleGrantPermission",
            "RoleRevokePermission");

    private AuthService() {}

    /** Only the fact that a method was called matters, so an empty request stands for all of them. */
    static void addTo(Methods methods, FrontEnd frontEnd) {
        for (String name : List.of("AuthStatus", "AuthDisable")) {
            methods.add(
                    SERVICE + name,
                    AuthDisableRequest.getDefaultInstance(),
                    (request, call) ->
                            call.reply(AuthDisableResponse.newBuilder().setHeader(frontEnd.header())));
        }
        methods.add(SERVICE + "Authenticate", AuthDisableRequest.getDefaultInstance(), (request, call) -> {
            throw Errors.of(Code.FAILED_PRECONDITION, "authentication is not enabled");
        });
        for (String name : UNSUPPORTED) {
            methods.add(SERVICE + name, AuthDisableRequest.getDefaultInstance(), (request, call) -> {
                throw Errors.notSupported("users and roles of etcd; use TLS certificates");
            });
        }
    }
}
