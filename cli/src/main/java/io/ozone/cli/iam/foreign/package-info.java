/**
 * Imports the identities of MinIO and AWS. {@code MinioExport} and {@code AwsExport} read a file into an {@code Export}
 * whose policies allow no more than at the source. {@code Importer} stores it. Start with {@code Importer}.
 */
@NullMarked
package io.ozone.cli.iam.foreign;

import org.jspecify.annotations.NullMarked;
