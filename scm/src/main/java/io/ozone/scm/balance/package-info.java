/** Evens out the usage of datanodes by moving closed containers. */
package io.ozone.scm.balance;
