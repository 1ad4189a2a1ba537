/**
 * The datanode: keeps blocks in containers on its volumes, replicates writes through Raft pipelines of one or
 * three datanodes, and carries out the commands in Storage Container Manager's heartbeat replies.
 *
 * <p>Read {@link io.ozone.datanode.DatanodeServer} and {@code Storage} first, then {@code container.Container} (the
 * format), {@code pipeline.PipelineStateMachine} (what a log entry does), {@code service.DataService} and {@code
 * heartbeat.Heartbeats}. Only {@code DatanodeServer} and {@code DatanodeSettings} are for other modules.
 */
package io.ozone.datanode;
