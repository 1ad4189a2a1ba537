/**
 * The lane: calls of the datanodes' gRPC services over plain TCP or TLS, with their data beside their messages. A
 * connection carries one call at a time, and the calling thread itself writes and reads the socket. TCP's window is the
 * back-pressure. gRPC carries the calls for which there is no connection of the lane.
 */
package io.ozone.common.lane;
