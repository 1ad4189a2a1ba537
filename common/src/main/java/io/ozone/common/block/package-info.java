/** How blocks consist of segments, for clients, OM and datanodes. */
@NullMarked
package io.ozone.common.block;

import org.jspecify.annotations.NullMarked;
