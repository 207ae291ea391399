/** The request pipeline that the server, the proxy and the mock share: rules, response ordering and the exchange log. */
@NullMarked
package dev.wirecord.net.internal.dispatch;

import org.jspecify.annotations.NullMarked;
