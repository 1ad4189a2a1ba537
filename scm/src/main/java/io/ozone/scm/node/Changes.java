package io.ozone.scm.node;

import io.ozone.wire.scm.ContainerReport;
import java.util.List;

/**
 * What a registration or heartbeat changed.
 *
 * @param pipelines whether a pipeline was added or removed, changed its leader or failed
 * @param containers reports that differ from the previous one of the same replica
 * @param gone containers of which the datanode has no replica any more, whether it says so or leaves them out
 */
public record Changes(boolean pipelines, List<ContainerReport> containers, List<Long> gone) {}
