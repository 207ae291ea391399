package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;
import java.util.Random;

/** A text-heavy value. */
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
record Article(long id, String title, String summary, String body) {

    static final List<String> ASCII =
            List.of("the", "broker", "of", "a", "partition", "writes", "records", "to", "its", "log.");
    static final List<String> NON_ASCII =
            List.of("the", "broker", "of", "a", "partition", "writes", "größere", "–", "its", "日志");

    static Article random(Random random, List<String> words) {
        return new Article(
                random.nextInt(10_000_000),
                text(random, words, 60),
                text(random, words, 300),
                text(random, words, 3_000));
    }

    private static String text(Random random, List<String> words, int meanLength) {
        int length = meanLength / 2 + random.nextInt(meanLength);
        StringBuilder text = new StringBuilder();
        while (text.length() < length) {
            text.append(words.get(random.nextInt(words.size()))).append(' ');
        }
        return text.toString();
    }

    Article rebuild() {
        return new Article(id, title, summary, body);
    }

    Proto.Article toProtobuf() {
        return Proto.Article.newBuilder()
                .setId(id)
                .setTitle(title)
                .setSummary(summary)
                .setBody(body)
                .build();
    }

    AvroArticle toAvro() {
        return new AvroArticle(id, title, summary, body);
    }
}
