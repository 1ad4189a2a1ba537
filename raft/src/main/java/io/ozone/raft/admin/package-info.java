/**
 * Services and calls around a running group: its status, its members, and the feed of its log. Start with
 * {@link io.ozone.raft.admin.RaftAdminService}; {@link io.ozone.raft.admin.Joining} is the side of a new peer.
 */
package io.ozone.raft.admin;
