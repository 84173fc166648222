/**
 * Remote calls, on grpc-java. A service adds its {@link dev.quorate.server.grpc.Methods}, and sees each {@link
 * dev.quorate.server.grpc.Call} without knowing whether it came by gRPC, as JSON, or from the simulation.
 *
 * <p>gRPC shares its ports with other protocols. So we accept connections and do TLS, and pass those that speak HTTP/2 to
 * {@link dev.quorate.server.grpc.GrpcServer}. Calls run on the thread of their connection.
 */
@NullMarked
package dev.quorate.server.grpc;

import org.jspecify.annotations.NullMarked;
