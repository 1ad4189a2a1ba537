/** What Recon knows of SCM, of the Raft groups, and of the capacity over time. */
package io.ozone.recon.watch;
