package dev.quorate.server.etcd;

import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.grpc.Receiver;
import dev.quorate.server.grpc.StatusException;
import io.grpc.Status.Code;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** gRPC's health check, for the server as a whole. */
final class HealthService {
    private final Set<Call> watching = new LinkedHashSet<>();
    private ServingStatus status = ServingStatus.NOT_SERVING;

    void addTo(Methods methods) {
        methods.add("grpc.health.v1.Health/Check", HealthCheckRequest.getDefaultInstance(), this::check)
                .addStream("grpc.health.v1.Health/Watch", HealthCheckRequest.getDefaultInstance(), this::watch);
    }

    /** Only for the port's thread. */
    void report(boolean isServing) {
        ServingStatus now = isServing ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        if (now != status) {
            status = now;
            List.copyOf(watching).forEach(call -> call.attempt(() -> call.send(response(now))));
        }
    }

    private void check(HealthCheckRequest request, Call call) {
        if (!request.getService().isEmpty()) {
            throw new StatusException(Code.NOT_FOUND, "unknown service");
        }
        call.reply(response(status));
    }

    private Receiver<HealthCheckRequest> watch(Call call) {
        return new Receiver<>() {
            private boolean hasAsked;

            @Override
            public void received(HealthCheckRequest request) {
                if (hasAsked) {
                    throw new StatusException(Code.INVALID_ARGUMENT, "a call watches only one service");
                }
                hasAsked = true;
                if (request.getService().isEmpty()) {
                    watching.add(call);
                    call.send(response(status));
                } else {
                    call.send(response(ServingStatus.SERVICE_UNKNOWN));
                }
            }

            @Override
            public void closed() {
                watching.remove(call);
            }
        };
    }

    private static HealthCheckResponse response(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }
}
