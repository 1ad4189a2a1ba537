/** Serves gRPC services on the lane ({@link io.ozone.common.lane}), behind the interceptors that they have anyway. */
package io.ozone.server.lane;
