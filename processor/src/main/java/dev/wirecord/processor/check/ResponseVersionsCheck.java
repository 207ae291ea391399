package dev.wirecord.processor.check;

import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.Ranges;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.schema.MessageType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A response has the versions of its request, as it is sent in the same one, and becomes flexible with it. It is asked of
 * all messages together: the two need not know of each other.
 */
public final class ResponseVersionsCheck {

    private ResponseVersionsCheck() {}

    /** Notes requests whose response differs, unless there are errors: with two responses of one key it is not clear which. */
    public static void check(List<MessageDeclaration> messages, Diagnostics diagnostics) {
        if (!diagnostics.isClean()) {
            return;
        }
        Map<Integer, MessageDeclaration> responses = new HashMap<>();
        for (MessageDeclaration message : messages) {
            if (message.type().value() == MessageType.RESPONSE) {
                responses.put(message.apiKey().value(), message);
            }
        }
        for (MessageDeclaration message : messages) {
            MessageDeclaration response = responses.get(message.apiKey().value());
            if (message.type().value() == MessageType.REQUEST && response != null) {
                String name = response.body().className().simpleName();
                compare("versions", message.versions(), response.versions(), name, diagnostics);
                compare("flexible versions", message.flexible(), response.flexible(), name, diagnostics);
            }
        }
    }

    private static void compare(
            String what, Located<String> request, Located<String> response, String name, Diagnostics diagnostics) {
        if (!Ranges.read(request).equals(Ranges.read(response))) {
            diagnostics.report(
                    request.anchor(), Problem.RESPONSE_VERSIONS, what, request.value(), name, response.value());
        }
    }
}
