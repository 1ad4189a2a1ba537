/**
 * A daemon's gRPC port, with its limits. Start with {@link io.ozone.server.rpc.GrpcServer}.
 */
package io.ozone.server.rpc;
