/** The simulation of a second site: the real copier and two real OMs on one thread, with faults from a seed. */
package io.ozone.integration.site;
