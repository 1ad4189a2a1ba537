/** The addresses of replicated services, which calls and logins share. */
@NullMarked
package io.ozone.common.peers;

import org.jspecify.annotations.NullMarked;
