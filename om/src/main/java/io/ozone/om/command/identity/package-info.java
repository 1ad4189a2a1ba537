/** Commands on the users, groups, roles and policies of the S3 endpoint; see docs/design/access.md. */
@NullMarked
package io.ozone.om.command.identity;

import org.jspecify.annotations.NullMarked;
