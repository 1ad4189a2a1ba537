/**
 * Raft pipelines; the only package of the datanode that uses Ratis. {@code Pipelines} runs the Raft server and
 * its groups. {@code PipelineStateMachine} applies log entries to containers. {@code PipelineWrites} proposes
 * them. {@code LogTies} says what the logs still need of the replicas.
 */
package io.ozone.datanode.pipeline;
