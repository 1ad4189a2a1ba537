/** Reads the text files that people edit, and prints names so that they neither steer a terminal nor forge a line. */
package io.ozone.common.text;
