package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.KafkaMessage;
import javax.lang.model.element.Element;

/** Finds the annotation that declares a message. */
public final class MessageAnnotations {

    private MessageAnnotations() {}

    /** Returns whether the annotation changes how the records inside the message are encoded. */
    public static boolean affectsStructs(Element type) {
        return !AnnotationReader.of(type, KafkaMessage.class).types("adapters").isEmpty();
    }
}
