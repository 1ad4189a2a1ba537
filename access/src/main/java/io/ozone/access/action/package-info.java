/** The actions that policies and ACLs grant. */
@NullMarked
package io.ozone.access.action;

import org.jspecify.annotations.NullMarked;
