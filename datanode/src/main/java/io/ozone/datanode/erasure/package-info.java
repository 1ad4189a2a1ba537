/** Computes a lost index of an erasure-coded container from the others. */
package io.ozone.datanode.erasure;
