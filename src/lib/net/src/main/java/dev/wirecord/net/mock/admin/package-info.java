/** The admin APIs for quotas, credentials, ACLs and the controller quorum. */
@NullMarked
package dev.wirecord.net.mock.admin;

import org.jspecify.annotations.NullMarked;
