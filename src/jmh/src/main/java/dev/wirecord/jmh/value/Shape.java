package dev.wirecord.jmh.value;

import java.io.IOException;
import java.util.Random;
import java.util.function.Function;

/** The kinds of values that are measured. */
public enum Shape {
    EVENT,
    ORDER,
    TEXT,
    TEXT_NON_ASCII;

    /** The same values in each library. */
    public record Formats(Format<?, ?> ours, Format<?, ?> protobuf, Format<?, ?> avro) {}

    /** Creates the values, and checks that each library reads what it wrote. */
    public Formats formats() throws IOException {
        return switch (this) {
            case EVENT ->
                new Formats(
                        Format.wirecord(Click::random, Click::rebuild, ClickCodec.INSTANCE),
                        Format.protobuf(Click::random, Click::toProtobuf, Proto.Click.parser()),
                        Format.avro(Click::random, Click::toAvro, AvroClick.class));
            case ORDER ->
                new Formats(
                        Format.wirecord(Purchase::random, Purchase::rebuild, PurchaseCodec.INSTANCE),
                        Format.protobuf(Purchase::random, Purchase::toProtobuf, Proto.Purchase.parser()),
                        Format.avro(Purchase::random, Purchase::toAvro, AvroPurchase.class));
            case TEXT -> articles(random -> Article.random(random, Article.ASCII));
            case TEXT_NON_ASCII -> articles(random -> Article.random(random, Article.NON_ASCII));
        };
    }

    private static Formats articles(Function<Random, Article> source) throws IOException {
        return new Formats(
                Format.wirecord(source, Article::rebuild, ArticleCodec.INSTANCE),
                Format.protobuf(source, Article::toProtobuf, Proto.Article.parser()),
                Format.avro(source, Article::toAvro, AvroArticle.class));
    }
}
