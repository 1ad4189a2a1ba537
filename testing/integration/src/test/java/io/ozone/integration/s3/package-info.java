/**
 * What S3 promises, operation by operation, tested in memory and on a cluster with Amazon's own client. The
 * expectations are those of AWS' documentation, not of the code. Start reading at {@code Conformance}.
 */
package io.ozone.integration.s3;
