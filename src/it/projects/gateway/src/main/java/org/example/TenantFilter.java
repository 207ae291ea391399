package org.example;

import dev.wirecord.entity.EntityMapper;
import dev.wirecord.net.filter.*;
import dev.wirecord.net.rule.RequestContext;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives each tenant its own topics, groups and transactional ids: "orders" of the tenant "acme" is "acme.orders". */
public final class TenantFilter implements Filter {

    /** No dots or underscores, so that the names of two tenants can never be equal or collide. */
    private static final Pattern SUBJECT = Pattern.compile("CN=([a-z0-9-]+)");

    private final Function<RequestContext, String> tenantOf;

    private TenantFilter(Function<RequestContext, String> tenantOf) {
        this.tenantOf = tenantOf;
    }

    /** Returns this filter behind an allow list, because renaming cannot restrict a request that names no topic or group. */
    public static List<Filter> of(Function<RequestContext, String> tenantOf) {
        return List.of(Filter.allowClientApis(), new TenantFilter(tenantOf));
    }

    /** Returns the tenant of a client whose certificate has the subject {@code CN=tenant}. */
    public static String fromCertificate(RequestContext context) {
        String subject = context.clientCertificate()
                .orElseThrow()
                .getSubjectX500Principal()
                .getName();
        Matcher name = SUBJECT.matcher(subject);
        if (!name.matches()) {
            throw new IllegalArgumentException("the certificate's subject must match " + SUBJECT);
        }
        return name.group(1);
    }

    @Override
    public CompletionStage<Response> filter(Request request, FilterContext context, Next next) {
        String prefix = tenantOf.apply(context) + ".";
        EntityMapper ownOnly = (type, name) -> name.startsWith(prefix) ? name.substring(prefix.length()) : null;
        return next.send(request.rename((type, name) -> prefix + name)).thenApply(response -> response.rename(ownOnly));
    }
}
