/** Erasure coding: the schemes, where a block's bytes lie in its shards, and the arithmetic. */
package io.ozone.common.erasure;
