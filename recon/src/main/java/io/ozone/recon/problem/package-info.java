/** What is wrong, in the order of damage, with the next step. Start at {@link io.ozone.recon.problem.Problems}. */
package io.ozone.recon.problem;
