/** The policies of upload forms. */
package io.ozone.s3.policy;
